/** The command that solves the first step of lab 1. */
const makeOrders =
  'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2';
const askQuestion =
  "echo '{title: a, goal: b, answer: 2, solution: [c], other: [d], wrong: [e]}' > a.yaml; kafka-lab practice a.yaml";
/** The command line that prepares the cluster for the examples of a command, by the command's name. */
export const setupLines: Readonly<Record<string, string>> = {
  'broker start': 'kafka-lab broker kill 1',
  'controller start': 'kafka-lab controller kill 101',
  'zookeeper start': 'kafka-lab zookeeper kill',
  'fault resume': 'kafka-lab fault pause 2',
  'broker remove': 'kafka-topics --bootstrap-server localhost:9092 --delete --topic orders,payments',
  'migrate rollback': 'kafka-lab migrate next',
  init: [
    'kafka-topics --bootstrap-server localhost:9092 --describe > topics.txt',
    'kafka-consumer-groups --bootstrap-server localhost:9092 --describe --all-groups > groups.txt',
    "echo 'services: {broker: {image: apache/kafka}}' > docker-compose.yml",
    'kafka-lab destroy --yes',
  ].join('; '),
  ...Object.fromEntries(
    ['rehearse', 'rehearse reassign'].map((name) => [
      name,
      `echo '{"partitions":[{"topic":"orders","partition":0,"replicas":[3,2,1]}]}' > plan.json`,
    ]),
  ),
  ...Object.fromEntries(
    ['apps', 'app', 'repair', 'diagnose', 'hint', 'quit'].map((name) => [
      `drill ${name}`,
      'kafka-lab drill start 1 --seed 1',
    ]),
  ),
  'drill finish': 'kafka-lab drill start 1 --seed 1; kafka-lab drill diagnose slow-follower',
  ...Object.fromEntries(
    ['status', 'hint', 'solution', 'skip', 'reset', 'quit'].map((name) => [
      `practice ${name}`,
      'kafka-lab practice --seed 1',
    ]),
  ),
  'practice answer': askQuestion,
  'practice check': `${askQuestion}; kafka-lab practice answer 2`,
  'practice next': `${askQuestion}; kafka-lab practice answer 2`,
  test: "echo 'kafka-lab broker stop 1' > crash.sh; echo 'kafka-lab produce pay a' > topics.sh",
  'lab new': "echo 'kafka-lab broker stop 1' > crash.sh",
  'lab lint': 'kafka-lab lab new my-lab',
  ...Object.fromEntries(
    ['status', 'hint', 'solution', 'reset', 'quit', 'hand-in'].map((name) => [`lab ${name}`, 'kafka-lab lab start 1']),
  ),
  'lab answer': `kafka-lab lab start 1; ${makeOrders}; kafka-lab lab next`,
  'lab next': `kafka-lab lab start 1; ${makeOrders}`,
  'lab back': `kafka-lab lab start 1; ${makeOrders}; kafka-lab lab next`,
  'lab goto': 'kafka-lab lab start 1',
  'lab check': `kafka-lab lab start 1; ${makeOrders}`,
  'lab report': 'kafka-lab lab start 1; kafka-lab lab hand-in --name kim',
  'lab run': 'kafka-lab lab new my-lab',
  'exam answer': 'kafka-lab exam start example',
  'exam next': 'kafka-lab exam start example; kafka-lab exam answer 1',
  'exam hand-in': 'kafka-lab exam start example',
  'drill hand-in': 'kafka-lab drill start 1 --seed 1; kafka-lab drill finish --give-up',
};
/** Commands that run until the user stops them, or need a terminal. Other tests run their examples. */
export const longRunning: readonly string[] = ['serve', 'shell', 'watch', 'web'];
/** The profile of the cluster for the examples of a command. */
export const profileOf = (name: string) => (/^(?:migrate|zookeeper)/.test(name) ? '3.9-zk' : '4.3-kraft');

/** The lines that create the cluster on which all examples begin. */
export function clusterLines(profile: string): string[] {
  const create = 'kafka-topics --bootstrap-server localhost:9092 --create --replica-assignment 1:2:3 --topic';
  return [`kafka-lab init --seed 7 --clock script --profile ${profile}`, `${create} orders`, `${create} payments`];
}
