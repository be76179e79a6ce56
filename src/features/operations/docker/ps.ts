import { compileRe2 } from '../../../base/jvm/re2';
import { displayWidth, padEnd } from '../../../base/text/columns';
import { escapeControls } from '../../../base/text/visible';
import { type Container, isUp } from '../../../sim/model/containers';
import { localized } from '../../common/command/language';
import { containerId, type DockerCall, isSimulated } from './call';
import { notSimulated } from './refusals';

/** The fields of `--format`, with the titles of their columns. */
const titles = {
  ID: 'CONTAINER ID',
  Image: 'IMAGE',
  Name: 'NAME',
  Names: 'NAMES',
  Ports: 'PORTS',
  RunningFor: 'CREATED',
  Service: 'SERVICE',
  State: 'STATE',
  Status: 'STATUS',
} as const;

type Row = Readonly<Record<keyof typeof titles, string>>;

const dockerFormat = 'table {{.ID}}\t{{.Image}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}\t{{.Names}}';
const composeFormat = 'table {{.Name}}\t{{.Image}}\t{{.Service}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}';
const columnGap = '   ';

/** `docker ps` and `docker compose ps` */
export function ps(call: DockerCall): number {
  const { context, line } = call;
  const table = ['--all -a', '--quiet -q', '--no-trunc', '--format=', '--filter -f='];
  const { options, operands } = call.parse(line.isCompose ? [...table, '--services', '--status='] : table);
  if (!line.isCompose && operands.length > 0) throw notSimulated(`${call.title} ${operands[0]}`);
  const filters = [
    ...(options.get('--filter') ?? []),
    ...(options.get('--status') ?? []).map((each) => `status=${each}`),
  ];
  const showsAll = options.has('--all') || filters.some((each) => each.startsWith('status='));
  const passesFilters = filterOf(call, filters);
  const containers = (operands.length > 0 ? operands.flatMap((each) => call.ofService(each)) : call.containers)
    // Scripts pass the ids to other commands, which would refuse a container that is not simulated.
    .filter((each) => (isSimulated(each) ? showsAll || isUp(each) : !options.has('--quiet')))
    .filter(passesFilters);
  const nowMs = context.withCluster(context.path, (session) => session.read((view) => view.nowMs));
  const rows = containers.map((each) => rowOf(each, nowMs));
  const given = options.get('--format')?.at(-1)?.replaceAll('\\t', '\t') ?? 'table';
  const usual = line.isCompose ? composeFormat : dockerFormat;
  const format = given === 'table' ? usual : given;
  const short = (options.has('--quiet') && '{{.ID}}') || (options.has('--services') && '{{.Service}}');
  for (const text of formatted(call, short || format, rows))
    context.print(text.split('\t').map(escapeControls).join('\t'));
  return 0;
}

/** Filters with the same key are alternatives. */
function filterOf(call: DockerCall, filters: readonly string[]): (container: Container) => boolean {
  const patterns = new Map<string, (name: string) => boolean>();
  const tests: Readonly<Record<string, (container: Container, value: string) => boolean>> = {
    name: ({ name }, value) => [name, `/${name}`].some(patterns.get(value)!),
    id: (container, value) => containerId(container).startsWith(value),
    status: (container, value) => isSimulated(container) && container.state === value,
    ancestor: ({ image }, value) => image === value || image.startsWith(`${value}:`),
  };
  const pairs = filters.map((filter) => {
    const [key = '', value] = filter.split(/=(.*)/s);
    if (!Object.hasOwn(tests, key) || value === undefined) throw notSimulated(`${call.title} --filter ${filter}`);
    if (key === 'name') patterns.set(value, nameTest(call, value));
    return { key, value };
  });
  return (container) =>
    pairs.every(({ key }) => pairs.some((each) => each.key === key && tests[key]!(container, each.value)));
}

/** Docker searches a name with RE2, which takes linear time. An invalid pattern matches nothing. */
function nameTest({ context }: DockerCall, pattern: string): (name: string) => boolean {
  const alone = compileRe2(pattern);
  const anywhere = alone.ok ? compileRe2(`.*(?:${pattern}).*`) : alone;
  if (anywhere.ok) return anywhere.value.matches;
  context.err(localized(context, ['kafka-lab: {0} is no regular expression, so it matches nothing', pattern]));
  return () => false;
}

function rowOf(container: Container, nowMs: number): Row {
  const { name, image, service, ports, createdMs } = container;
  const published = isSimulated(container) && isUp(container) ? ports : [];
  return {
    ID: containerId(container),
    Image: image,
    Name: name,
    Names: name,
    Ports: published
      .map((each) => `${each.hostIp ?? '0.0.0.0'}:${each.hostPort}->${each.containerPort}/tcp`)
      .join(', '),
    RunningFor: `${durationText(nowMs - createdMs)} ago`,
    Service: service,
    State: isSimulated(container) ? container.state : 'not simulated',
    Status: statusOf(container, nowMs),
  };
}

function statusOf(container: Container, nowMs: number): string {
  const { state, sinceMs, exitCode = 0 } = container;
  const duration = durationText(nowMs - sinceMs);
  if (!isSimulated(container)) return 'Not simulated';
  if (state === 'exited') return `Exited (${exitCode}) ${duration} ago`;
  return isUp(container) ? `Up ${duration}${state === 'paused' ? ' (Paused)' : ''}` : 'Created';
}

function durationText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const hours = Math.round(seconds / 3600);
  if (seconds < 2) return seconds < 1 ? 'Less than a second' : '1 second';
  if (seconds < 60) return `${seconds} seconds`;
  if (seconds < 3600) return seconds < 120 ? 'About a minute' : `${Math.floor(seconds / 60)} minutes`;
  if (hours < 48) return hours === 1 ? 'About an hour' : `${hours} hours`;
  return `${Math.floor(hours / 24)} days`;
}

function formatted({ title }: DockerCall, format: string, rows: readonly Row[]): readonly string[] {
  if (/^(?:json|\{\{\s*json \.\s*\}\})$/.test(format)) return rows.map((row) => JSON.stringify(row));
  const fill = (row: Row) =>
    format.replace(/^table\s*/, '').replace(/\{\{(.*?)\}\}/g, (whole, inside: string) => {
      const field = inside.trim().replace(/^\./, '');
      if (!Object.hasOwn(row, field)) throw notSimulated(`${title} --format ${whole}`);
      return row[field as keyof Row];
    });
  const [head = '', ...lines] = [titles, ...rows].map(fill);
  if (!format.startsWith('table')) return lines;
  const cells = [head, ...lines].map((text) => text.split('\t'));
  const widths = cells[0]!.map((_, at) => Math.max(...cells.map((row) => displayWidth(row[at]!))));
  return cells.map((row) =>
    row
      .map((cell, at) => padEnd(cell, widths[at] ?? 0))
      .join(columnGap)
      .trimEnd(),
  );
}
