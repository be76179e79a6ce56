import { expect, test } from 'vitest';
import {
  clientSettingRows,
  clientSettings,
  kafkaClassThatReads,
  type SettingsOfKafkaClass,
} from '../../../../../src/features/advice/explain/glossary/readers';

const ofClients = {
  settings: ['a', 'b'],
  node: 'client',
  class: 'Sender',
  clients: ['producer', 'admin'],
  default: '',
} as const;
const ofBrokers = { settings: ['a'], node: 'leader', class: 'UnifiedLog' } as const;
const readers: readonly SettingsOfKafkaClass[] = [
  { ...ofClients, classIn: { '2.8-zk': 'OldSender' } },
  { ...ofBrokers, classIn: { '2.8-zk': 'Log' }, default: '1' },
  { settings: ['c'], node: 'client', class: 'Fetcher', clients: ['consumer'], default: { '3.9': '5' } },
  { settings: ['d'], node: 'client', class: 'Fetcher', clients: ['consumer'] },
];

test.each([
  ['2.8', '2.8-zk', ['a= OldSender', 'b= OldSender']],
  ['3.9', '3.9-zk', ['a= Sender', 'b= Sender', 'c=5 Fetcher']],
  ['3.9', undefined, ['a= Sender', 'b= Sender', 'c=5 Fetcher']],
] as const)('the clients of %s in the profile %s have only the settings with a default', (version, profile, lines) => {
  const settings = [...clientSettings(readers, version, profile).values()];
  expect(settings.map(({ name, defaultValue, reader }) => `${name}=${defaultValue} ${reader.class}`)).toEqual(lines);
});

test("a broker's setting has the class of its profile, and not that of a client's setting with the same name", () => {
  expect(kafkaClassThatReads(readers, 'a', '2.8-zk')).toEqual({ ...ofBrokers, default: '1', class: 'Log' });
  expect(kafkaClassThatReads(readers, 'a', '3.9-zk')?.class).toBe('UnifiedLog');
  expect(kafkaClassThatReads(readers, 'b')).toBeUndefined();
});

test("the rows of a client's setting show an empty default in quotes, and each client", () => {
  const settings = clientSettings(readers, '3.9');
  expect(clientSettingRows(settings.get('a')!)).toEqual([
    { label: ['Default'], text: '""', isPlainText: true },
    { label: ['Scope'], text: ['a producer'] },
    { label: ['Scope'], text: ['an admin client'] },
    { label: ['Read by'], text: ['{0} ({1})', ['the client itself'], 'Sender'] },
  ]);
  expect(clientSettingRows(settings.get('c')!)[0]!.text).toBe('5');
});
