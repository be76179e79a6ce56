import { expect, test } from 'vitest';
import { server, User } from '../../course/share/user';

test.each(['store', 'FOLDER/store'])('kafka-dump-log finds a segment of log.dirs=%s in each spelling', async (dir) => {
  const user = new User();
  const inFolder = (text: string) => text.replace('FOLDER', user.folder);
  await user.ok(
    inFolder(`kafka-lab init --seed 7 --brokers 1 --broker-config log.dirs=${dir}{id}`),
    `kafka-topics ${server} --create --topic pay`,
    'kafka-lab produce pay debit',
  );
  const dump = (path: string) => user.run(inFolder(`kafka-dump-log --files ${path}`));
  for (const start of ['store1', './store1', '../work/store1', 'FOLDER/store1']) {
    const file = `${start}/pay-0/00000000000000000000.log`;
    for (const path of [file, `${start}/pay-*/*.log`])
      expect((await dump(path)).stdout, path).toContain(
        inFolder(`Dumping ${file}\nLog starting offset: 0\nbaseOffset: 0`),
      );
  }
  expect((await dump('other/store1/pay-0/00000000000000000000.log')).exitCode).toBe(1);
});
