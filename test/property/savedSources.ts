// The saved output of a cluster, and the ways in which one part of it can get lost.

/** The output of one tool. */
export interface SavedFile {
  readonly command: string;
  readonly text: string;
}

/** The files without one file, row, setting or field. */
export interface Omission {
  readonly name: string;
  readonly files: () => readonly SavedFile[];
}

/** Of the hundreds of settings, only these differ between the random clusters, or describe their controllers. */
const variedSetting =
  /insync|election\.enable|throttled|cordon|max\.message|message\.max|shutdown\.enable|authorizer|roles|voters/;

const partitionFields = ['Configs', 'Leader', 'Replicas', 'Isr', 'Elr', 'Adding Replicas', 'PartitionCount'];

export function omissionsOf(files: readonly SavedFile[]): readonly Omission[] {
  const omissions: Omission[] = [];
  for (const file of files) {
    const { command, text } = file;
    const add = (part: string, shortened: () => string) =>
      omissions.push({
        name: `${part} of ${command}`,
        files: () => files.map((each) => (each === file ? { command, text: shortened() } : each)),
      });
    omissions.push({ name: `all of ${command}`, files: () => files.filter((each) => each !== file) });
    for (const [part, shortened] of [...rowsOf(text), ...settingsOf(text), ...fieldsOf(file)]) add(part, shortened);
  }
  return omissions;
}

type Part = readonly [name: string, without: () => string];

const settingOf = (line: string) => /^ {2}([\w.]+)=/.exec(line)?.[1];

function* rowsOf(text: string): Iterable<Part> {
  const lines = text.split('\n');
  for (const [at, line] of lines.entries()) {
    const setting = settingOf(line);
    if (line !== '' && (setting === undefined || variedSetting.test(setting)))
      yield [`the row "${line.trim().slice(0, 50)}"`, () => lines.toSpliced(at, 1).join('\n')];
  }
}

function* settingsOf(text: string): Iterable<Part> {
  const lines = text.split('\n');
  for (const name of new Set(lines.map(settingOf))) {
    if (name !== undefined && variedSetting.test(name))
      yield [`the setting ${name}`, () => lines.filter((line) => settingOf(line) !== name).join('\n')];
  }
}

function* fieldsOf({ command, text }: SavedFile): Iterable<Part> {
  if (command.startsWith('kafka-topics')) {
    for (const name of partitionFields)
      yield [`the field ${name}`, () => text.replaceAll(new RegExp(`\t${name}: [^\t\n]*`, 'g'), '')];
    for (const [setting] of text.matchAll(/[\w.]+=[^,\n]*,?/g))
      yield [`the field ${setting}`, () => text.replaceAll(setting, '').replaceAll(/,$/gm, '')];
  }
  if (command.startsWith('kafka-metadata-quorum')) {
    const rows = text.split('\n').map((line) => line.split('\t'));
    for (const [at, name] of rows[0]!.entries())
      yield [`the field ${name.trim()}`, () => rows.map((cells) => cells.toSpliced(at, 1).join('\t')).join('\n')];
  }
  const json = /^\{.*"logDirs".*/m.exec(text)?.[0];
  if (json === undefined) return;
  const filtered = (keeps: (key: string, value) => unknown) => () =>
    text.replace(json, JSON.stringify(JSON.parse(json), keeps));
  for (const name of ['error', 'size'])
    yield [`the field ${name}`, filtered((key, value) => (key === name ? undefined : value))];
  for (const { broker } of JSON.parse(json).brokers) {
    const others = (key, value) => (key === 'brokers' ? value.filter((each) => each.broker !== broker) : value);
    yield [`the row of broker ${broker}`, filtered(others)];
  }
}

/** What an authorizer leaves of the files if the user may not describe a topic. It does not filter kafka-log-dirs. */
export function withHiddenTopic(files: readonly SavedFile[], topic: string): readonly SavedFile[] {
  const authorizer = 'authorizer.class.name=kafka.security.authorizer.AclAuthorizer';
  const ofTopic = new RegExp(
    `^(?:\t?Topic: ${topic}\t.*\n|${topic}-\\d+: .*\n|All configs for topic ${topic} .*\n(?:  .*\n)*)`,
    'gm',
  );
  return files.map(({ command, text }) => ({
    command,
    text: text
      .replaceAll(ofTopic, '')
      .replaceAll(
        /authorizer\.class\.name=.*/g,
        `${authorizer} sensitive=false synonyms={STATIC_BROKER_CONFIG:${authorizer}}`,
      ),
  }));
}
