const eventsWithCause = /((?:^\S.*\n)+) {4}(\S+) (\S+) UTC (.*)\n/gm;

/**
 * Puts the recorded output of `kafka-lab events` and `status` into today's order. Before 2.0.0, a cause stood below its
 * events, and the summary came first.
 * @param recorded a command, and its output from the next line on. That of another command does not change
 */
export function withCausesAbove(recorded: string): string {
  const [command = '', ...lines] = recorded.trimEnd().split('\n');
  if (command.includes('--format json')) return recorded;
  if (command.startsWith('kafka-lab events')) return [command, ...eventRows(lines.join('\n'))].join('\n');
  if (!command.startsWith('kafka-lab status')) return recorded;
  const [summary = '', ...tables] = lines.join('\n').split('\n\n');
  const [, ...events] = eventRows(tables.pop()!.replace('What happened last\n', ''));
  return [
    `${command}\n${tables.join('\n\n')}`,
    ['What happened last (more: kafka-lab events)', ...events].join('\n').replace(/ --bootstrap-server \S+/g, ''),
    summary.replace('. It stands still until a command moves it', ', stands still'),
  ].join('\n\n');
}

function eventRows(text: string): readonly string[] {
  const rows: string[] = [];
  let last = { date: '', heading: '' };
  for (const [, events = '', date = '', time, why = ''] of `${text}\n`.matchAll(eventsWithCause)) {
    const heading = `${time} ${why.replace(/^by /, '$ ')}`;
    if (date !== last.date) rows.push(`${date} UTC`);
    if (date !== last.date || heading !== last.heading) rows.push(heading);
    rows.push(events.trimEnd().replace(/^/gm, '  '));
    last = { date, heading };
  }
  return rows;
}
