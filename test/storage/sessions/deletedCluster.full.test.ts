import { describe, expect, onTestFinished, test } from 'vitest';
import { Sandbox } from '../../process/sandbox';

const server = '--bootstrap-server localhost:9092';
const create = `kafka-lab init --quiet --clock manual && kafka-topics ${server} --create --topic t`;
const hasRecord = `kafka-get-offsets ${server} --topic t | grep -q ':[1-9]'`;
const producer = `kafka-console-producer ${server} --topic t`;
const load = 'kafka-producer-perf-test --topic t --num-records 5000000 --record-size 1000 --throughput -1';

// Windows cannot delete an open file.
describe.skipIf(process.platform === 'win32')('after its folder was deleted', () => {
  test.each([
    ['a producer', `{ echo a; until [ -e gone ]; do sleep 0.1; done; echo b; } | ${producer}`, hasRecord, create],
    [
      'a consumer',
      `echo a | ${producer}; kafka-console-consumer ${server} --topic t --from-beginning`,
      '[ -s out ]',
      create,
    ],
    ['a load', `${load} --producer-props bootstrap.servers=localhost:9092`, hasRecord, 'true'],
  ])('%s ends with one line', (_, command, hasBegun, afterwards) => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    const { stdout } = sandbox.shell(`
      export KAFKA_LAB_HOME="$PWD/cluster"
      { ${create}; } > /dev/null 2>&1
      { ${command}; } > out 2> err &
      until ${hasBegun}; do sleep 0.1; done
      mv cluster old && rm -rf old && { ${afterwards}; } > /dev/null 2>&1
      touch gone
      wait $!
      echo "exit $?"
      grep -v -e '^Processed a total' -e KIP-848 err`);
    expect(stdout).toMatch(/^exit 1\nThe cluster is gone: [^\n]*cluster\.db was deleted or replaced [^\n]*\n$/);
  });
});
