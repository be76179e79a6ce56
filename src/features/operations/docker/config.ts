import { stringify } from 'yaml';
import { atLine, findingText, isRefusal } from '../../../sim/model/composeFile';
import { localized } from '../../common/command/language';
import { printCode } from '../../common/command/printing/output';
import { readComposeFiles, textOfFile } from '../../otherClusters/compose/composeFiles';
import type { YamlValue } from '../../otherClusters/compose/yamlValues';
import type { DockerCall } from './call';
import { NotSimulated } from './refusals';

/** `docker compose config`: the merged files with the values of their variables. */
export function config(call: DockerCall): number {
  const { context, line, title } = call;
  const { options, operands } = call.parse(['--quiet -q', '--services', '--volumes', '--profiles']);
  if (operands.length > 0) throw new NotSimulated(['kafka-lab does not simulate {0}', `${title} ${operands[0]}`]);
  const [file = call.project.file, ...overrides] = line.files.length > 0 ? line.files : call.findFiles();
  const source = readComposeFiles(call.context.invocation, file, textOfFile(file), { ...line, overrides });
  const { files, root, started } = source;
  const refusals = source.findings.filter(isRefusal);
  for (const each of refusals) context.err(localized(context, atLine(files, each.line, findingText(each))));
  if (refusals.length > 0 || options.has('--quiet')) return Math.min(1, refusals.length);

  const section = (name: string) => root.map?.get(name)?.map;
  const services = started.map(({ name, fields, environment }) => {
    const { extends: _, env_file: __, ...own } = plain({ line: 0, map: fields }) as Record<string, unknown>;
    const variables = Object.fromEntries([...environment].map(([key, { value }]) => [key, escaped(value)]));
    return [name, { ...own, ...(environment.size > 0 && { environment: variables }) }] as const;
  });
  const others = [...(root.map ?? [])].filter(([key]) => ['networks', 'volumes', 'configs', 'secrets'].includes(key));
  const whole = {
    name: root.map?.get('name')?.text ?? call.project.name,
    services: Object.fromEntries(services),
    ...(plain({ line: 0, map: new Map(others) }) as object),
  };
  let lines = stringify(whole, { lineWidth: 0 }).trimEnd().split('\n');
  if (options.has('--services')) lines = started.map(({ name }) => name);
  else if (options.has('--volumes')) lines = [...(section('volumes')?.keys() ?? [])];
  else if (options.has('--profiles')) lines = [...new Set(source.services.flatMap(({ profiles }) => profiles))].sort();
  for (const text of lines) printCode(context, text);
  return 0;
}

/** The output is a compose file again, in which a single dollar sign would begin a variable. */
const escaped = (text: string): string => text.split('$').join('$$');

function plain({ text, list, map }: YamlValue): unknown {
  if (map) return Object.fromEntries([...map].map(([key, each]) => [key, plain(each)]));
  return list?.map(plain) ?? (text === undefined ? null : escaped(text));
}
