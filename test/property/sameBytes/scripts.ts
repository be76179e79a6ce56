import fc from 'fast-check';

// Scripts with the shapes that labs have. In a real bash each command starts Node, so the loops are short.

const server = '--bootstrap-server localhost:9094';
const pay = `${server} --topic pay`;

/** Broker 3 stays, because the tools connect to it. */
const outage = fc
  .tuple(
    fc.constantFrom(
      ['broker stop 1 2', 'broker start 1 2'],
      ['broker kill 1', 'broker start 1'],
      ['broker kill 1 2', 'broker start 1 2'],
      ['fault pause 1', 'fault resume 1'],
    ),
    fc.constantFrom(4, 10),
    fc.constantFrom(10, 17),
    fc.boolean(),
  )
  .map(([[fault, repair], start, length, isJob]) =>
    isJob
      ? `(sleep ${start}; kafka-lab ${fault}; sleep ${length}; kafka-lab ${repair}) > outage.out 2>&1 &`
      : `kafka-lab ${fault} --after ${start}s; kafka-lab ${repair} --after ${start + length}s`,
  );

const records = fc.constantFrom(
  String.raw`printf 'k%s\t%s\n' $i $i`,
  String.raw`for key in a b c d e f g h; do printf '%s\t%s\n' $key $key$i; done`,
  String.raw`printf 'k%s\t%s\n' $i "$(date +%T.%3N)"`,
);
const producer = fc
  .tuple(
    fc.constantFrom('', '--reader-property parse.key=true', '--reader-property parse.key=true'),
    fc.constantFrom('', '', '--sync', '--timeout 3000', '--request-required-acks 1'),
  )
  .map((options) => `kafka-console-producer ${pay} ${options.join(' ')}`);
/** The computer's `grep` and `sed` hold their output back in a pipe, unless they get an option. */
const filter = fc.constantFrom('cat', 'tee fed.out', 'grep --line-buffered .', 'while read -r l; do echo "$l"; done');

const writer = fc.tuple(records, fc.constantFrom(5, 10), producer, filter).chain(([print, pause, produce, through]) => {
  const loop = (body: string) => `for i in 1 2 3; do ${body}; sleep ${pause}; done`;
  const feed = loop(print);
  // With --sync, a failure ends the producer. In any real shell, the end of a filter then races with the next lines.
  const filtered = produce.includes('--sync') && print.startsWith('for') ? feed : `${feed} | ${through}`;
  return fc.constantFrom(
    `${feed} | ${produce}`,
    `${filtered} | ${produce}`,
    `${feed} | ${produce} & wait $!`,
    `${filtered} | timeout ${2 * pause + 2} ${produce}`,
    // Our own shell has no named pipes. Like a pipeline, the first branch waits for both sides.
    `if command -v mkfifo >/dev/null; then mkfifo in; ${feed} > in & ${produce} < in; code=$?; wait $!; (exit $code)
    else ${feed} | ${produce}; fi`,
    loop(`${print} | ${produce}`),
    loop(`said=$(${print} | ${produce} 2>&1); echo "$said"`),
  );
});

const consumer = fc
  .constantFrom('', '--group g', '--group g --formatter-property print.timestamp=true')
  .map((options) => `kafka-console-consumer ${pay} --from-beginning ${options}`);

/** A job with this name, and the line that ends it. */
function job(name: string): fc.Arbitrary<{ readonly start: string; readonly end: string }> {
  const ending = (end: string) => (line: string) => ({ start: `${line} > ${name}.out 2>&1 & ${name}=$!`, end });
  const awaited = ending(`wait $${name}; echo $?`);
  const killed = ending(`kill $${name}; wait $${name}; echo $?`);
  const readers = [
    'while read -r l; do echo "$l $(date +%T.%3N)"; done',
    'while read -r l; do kafka-lab produce copy "$l"; sleep 1; done',
    `kafka-console-producer ${server} --topic copy`,
  ];
  const look = fc.constantFrom(`kafka-get-offsets ${pay}`, `kafka-consumer-groups ${server} --describe --group g`);
  return fc.oneof(
    { weight: 2, arbitrary: consumer.map(killed) },
    consumer.chain((line) => fc.constantFrom(`timeout 25 ${line}`, `${line} --timeout-ms 15000`)).map(awaited),
    fc
      .tuple(consumer, fc.constantFrom(...readers))
      .map(([line, reader]) => awaited(`${line} --max-messages 3 --timeout-ms 15000 2> ${name}2.out | ${reader}`)),
    look.map((line) => awaited(`for n in 1 2; do sleep 10; ${line}; done`)),
    look.map((line) => killed(`while sleep 13; do ${line}; done`)),
  );
}

export const helperLine = "sh -c '(sleep 7; kafka-lab produce pay late > helper.out 2>&1) &'";

/** Each script prints the output of its jobs, their exit codes, the time and the ledger. */
export const labScripts: fc.Arbitrary<string> = fc
  .record({
    outage,
    jobs: fc.oneof(fc.tuple(job('one')), fc.tuple(job('one'), job('two'))),
    helper: fc.integer({ min: 1, max: 10 }).map((draw) => (draw === 5 ? helperLine : '')),
    writer,
  })
  .map(({ outage, jobs, helper, writer }) =>
    [
      `kafka-topics ${pay} --create --replica-assignment 3:1:2,1:2:3,2:3:1 --config min.insync.replicas=2`,
      outage,
      ...jobs.map(({ start }) => start),
      helper,
      `{ ${writer}; } > writer.out 2>&1; echo $?`,
      ...jobs.map(({ end }) => end),
      "wait; grep '' *.out; date +%T.%3N; kafka-lab ledger pay",
    ].join('\n'),
  );
