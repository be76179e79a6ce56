import { expect, test } from 'vitest';
import { createPay, Project } from './project';

/** The tests of `--setup`, which both shells must pass. */
export function testSetUp(shellOption: string): void {
  const options = `--setup before.sh ${shellOption}`;

  test('a set-up passes on its cluster, variables and functions, but not its output, folder or options', async () => {
    const project = new Project({
      'before.sh': [
        'set -eu; kafka-lab init --profile 2.8-zk --host-name kafka1',
        createPay,
        'ZK=kafka1:2181; ssh() { echo "ssh $*"; }; cd /',
      ].join('\r\n'),
      'labs/a.sh': 'false; kafka-topics --zookeeper $ZK --list; ssh "$@" $unset; ls',
    });
    expect(await project.outputOf('labs/a.sh', `${options} -- --help 'b c'`)).toBe('pay\nssh --help b c\na.sh\n');
  });

  test.each([
    [`${createPay}; ${createPay}; true`, 'true', 'in the set-up, kafka-topics has an error'],
    ['echo why; false', 'true', 'in the set-up, exits with 1'],
    ['exit 0', 'true', 'in the set-up, exit ends the shell before the script has run'],
    ['kafka-lab init', 'kafka-lab init || true', 'a command cannot run'],
  ])('--update does not accept the set-up %s before %s', async (setUp, script, reason) => {
    const project = new Project({ 'before.sh': setUp, 'a.sh': script });
    expect(await project.test(`a.sh --update ${options}`)).toMatchObject([{ reason }]);
  });
}
