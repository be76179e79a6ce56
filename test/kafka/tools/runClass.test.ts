import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../../property/console';

test.each([
  ['2.8-zk', /^Cluster ID: /],
  ['3.9-kraft', /^WARNING: The 'kafka.tools' package is deprecated.*\nCluster ID: /],
  ['4.1-kraft', /ClassNotFoundException/],
])("a class's old name in %s", async (profile, expected) => {
  const lab = new Console();
  onTestFinished(() => lab.remove());
  await lab.ok(`kafka-lab init --seed 7 --profile ${profile}`);
  expect(await lab.outputOf('kafka-run-class kafka.tools.ClusterTool cluster-id -b localhost:9092')).toMatch(expected);
});
