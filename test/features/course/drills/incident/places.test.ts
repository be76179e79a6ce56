import { expect, test } from 'vitest';
import { newApplication } from '../../../../../src/features/course/drills/incident/applications';
import { Places } from '../../../../../src/features/course/drills/incident/places';

const applications = [
  newApplication('checkout', 'producer', 'orders', {}),
  newApplication('shipping', 'consumer', 'orders', {}),
];
const places = new Places(applications, ['{a}', '{a}-{b}', '{a},controllers', '1001', '{topic}.DLQ']);

test.each([
  ['1', ['1', 'broker 1', 'Broker1', 'BROKER-1', 'broker.id=1', 'node #1', 'b1', 'the disk of broker 1', '１']],
  ['1', ['브로커 1', '브로커1', '1번 브로커', '1번브로커', '브로커 1번', '브로커 1의 디스크', '1번 브로커의 디스크']],
  ['2,3', ['2,3', '2, 3', '2 3', 'brokers 2 and 3', 'link between broker 2 and broker 3', '2->3', '브로커 2와 3']],
  ['2-3', ['2-3', 'broker2-broker3']],
  ['1001', ['broker 1001']],
  ['101,102', ['controllers 101 and 102', 'controller-101, controller-102', '컨트롤러 101, 102']],
  ['controllers', ['Controllers', 'the controller', '컨트롤러', '컨트롤러들']],
  ['1,controllers', ['broker 1 and the controllers', '1-controllers', '브로커 1과 컨트롤러']],
  ['orders', ['topic orders', 'Orders', 'topic:orders', '"orders"', 'orders 토픽', 'partition 0 of topic orders']],
  ['orders-0', ['orders-0', 'partition orders-0']],
  ['shipping', ['consumer group shipping', '컨슈머 그룹 shipping']],
  ['__consumer_offsets', ['topic __consumer_offsets']],
  ['orders.DLQ', ['orders.DLQ']],
])('the place %s is understood in other words', (place, answers) => {
  expect(answers.map((answer) => [answer, places.understand(answer)])).toEqual(answers.map((each) => [each, place]));
});

test.each(['broker', 'broker one', 'order', '9092', 'localhost:9092', 'not broker 1', '1 or 2', '0', '어딘가', ','])(
  '"%s" is no place',
  (answer) => expect(places.understand(answer)).toBeUndefined(),
);
