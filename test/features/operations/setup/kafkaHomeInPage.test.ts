import { beforeEach, expect, test } from 'vitest';
import { run, useBrowserHost } from '../../../host/browser/hostInNode';

beforeEach(useBrowserHost);

test("the page's shell runs the tools of a Kafka home", async () => {
  const input = `set -e
    kafka-lab init --seed 7
    kafka-lab init --kafka-home --force
    bin/kafka-storage.sh format --standalone -t "$(bin/kafka-storage.sh random-uuid)" -c config/server.properties
    cd bin
    ls kafka-topics.sh windows/kafka-topics.bat
    sh kafka-storage.sh info -c ../config/server.properties`;
  const { output, exitCode } = await run('kafka-lab shell', { input });
  expect(exitCode, output).toBe(0);
  expect(output).toMatch(/windows\/kafka-topics.bat\n.*Found log directory:\n +\/tmp\/kraft-combined-logs/s);
});
