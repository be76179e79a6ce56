import { expect, test } from 'vitest';
import { startsRightAfterStop } from '../../../src/host/shell/commandOrder';

const scriptOf = (text: string): string =>
  text.replaceAll('STOP', 'bin/kafka-server-stop.sh').replaceAll('START', '"$HOME/kafka-server-start" -daemon f');

test.each([
  'STOP; START',
  'STOP && nohup START > log &',
  'START; sleep 5; STOP || true\n# again\necho "at $(date)"\nSTART\nsleep 5; STOP',
  'for id in 1 2; do STOP --node-id=$id; START; sleep 9; done',
  'stop() { STOP; }; start() { START; }; case $1 in stop) stop ;; start) start ;; restart) stop; start ;; esac',
])('no wait: %s', (script) => {
  expect(startsRightAfterStop(scriptOf(script))).toBe(true);
});

test.each([
  'STOP; sleep 1; START',
  'STOP; wait $pid; START',
  'STOP; while pgrep -f kafka-server-start; do :; done; START',
  'STOP; while (: < /dev/tcp/localhost/9092); do :; done; START',
  'STOP; for i in 1 2 3; do nc -z localhost 9092 || break; done; START',
  'STOP; x=$(sleep 5); START',
  'echo() { sleep 5; }; STOP; echo; START',
  'stop() { STOP; sleep 5; }; stop; START',
  'case $1 in fast) STOP; START ;; safe) STOP; sleep 5; START ;; esac',
  'case $1 in stop) STOP ;; start) START ;; esac',
  'echo "STOP; START"',
  'STOP; START; if',
])('a wait, or a doubt: %s', (script) => {
  expect(startsRightAfterStop(scriptOf(script))).toBe(false);
});
