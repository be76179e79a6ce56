import { offsetsTopic, transactionsTopic } from '../../../../sim/model/topicNames';
import type { Application } from './applications';
import { placeholderPattern } from './scenario';

/** Words that say what kind of thing a place is, or that only connect its parts. */
const fillers = new Set(
  [
    'broker brokers broker.id node node.id nodes server servers id ids disk link',
    'topic topics partition consumer group groups the its of on in at from to and between',
    '브로커 노드 서버 디스크 링크 토픽 파티션 컨슈머 그룹 컨슈머그룹 및 사이 → ↔',
  ].flatMap((line) => line.split(' ')),
);
const controllerWords = new Set(['controller', 'controllers', 'quorum', 'kraft', '컨트롤러', '쿼럼']);
const synonyms: ReadonlyMap<string, string> = new Map([
  ['zk', 'zookeeper'],
  ['주키퍼', 'zookeeper'],
  ['client', 'clients'],
  ['클라이언트', 'clients'],
]);

// The build allows Korean only in strings.
const koreanPartition = '파티션 *\\d+|\\d+번 *파티션';
const koreanParticles = '^번|(?:와|과|의|에서|들)$';

/** A place as a drill's file writes it: "1" for "Broker 1", "2,3" for "브로커 2와 3", "orders" for "topic orders". */
export function plainPlace(answer: string): string {
  const words = answer
    .normalize('NFKC')
    .toLowerCase()
    // A partition counts as its topic.
    .replaceAll(new RegExp(`partitions? *\\d+|${koreanPartition}`, 'g'), ' ')
    .replaceAll(/\b(?:broker|node|controller|kafka|b)[-_.]?(?:id)?(?=\d)/g, '')
    // Korean adds its particles, and often its nouns, without a space.
    .replaceAll(/[^ -~]+/g, (word) => ` ${word.replaceAll(new RegExp(koreanParticles, 'g'), '')} `)
    .split(/<?-+>|[\s,;:=#&+/()"'`<>]+|-(?=controllers?\b)|(?<=controllers?)-/)
    .map((word) => word.replace(/^[-.]+$|\.$/, '').replace(/^0+(?=\d+$)/, ''))
    .filter((word) => word !== '' && !fillers.has(word));
  // In "controller 101", the word only says what the number is.
  const hasControllerId = words.some((word) => /^10\d\b/.test(word));
  const parts = words.flatMap((word) => {
    if (!controllerWords.has(word)) return synonyms.get(word) ?? word;
    return hasControllerId ? [] : 'controllers';
  });
  return [...new Set(parts)].join();
}

/** The ids that `scenarioOf` gives to brokers and controllers. */
const nodePattern = '(?:[1-6]|10[1-3])';

/** The places that a diagnosis can name. They do not depend on the cause, so a refusal reveals nothing. */
export class Places {
  /** The topics and groups of the applications, and the other names that every drill knows. */
  readonly names: readonly string[];
  private readonly pattern: RegExp;

  /** @param templates the `where` of all drills that the learner could have got */
  constructor(applications: readonly Application[], templates: readonly string[]) {
    const namesOf = (role: Application['role']) =>
      applications.filter((each) => each.role === role).map(({ name }) => name);
    const topics = [...new Set(applications.map(({ topic }) => topic))];
    this.names = [
      ...topics,
      ...namesOf('consumer'),
      offsetsTopic,
      transactionsTopic,
      'controllers',
      'zookeeper',
      'clients',
    ];
    const patternOf = (placeholder: string): string => {
      const field = placeholder.split('.').at(-1)!;
      const names = { topic: topics, group: namesOf('consumer'), producer: namesOf('producer') }[field];
      if (names) return `(?:${names.join('|')})`;
      return { address: 'localhost:\\d+', port: '\\d+', partition: '\\d+' }[field] ?? nodePattern;
    };
    // `split` puts the names of the placeholders at the odd positions.
    const patterns = templates.map((template) =>
      template
        .split(placeholderPattern)
        .map((part, index) => (index % 2 === 1 ? patternOf(part) : part.replaceAll(/[^\w\s,-]/g, '\\$&')))
        .join(''),
    );
    // A number may follow: that of a partition, or the other end of a link.
    const single = [nodePattern, ...this.names, ...new Set(patterns)].join('|');
    this.pattern = new RegExp(`^(?:${single})(?:-\\d+)?$`);
  }

  /** The answer as the score compares it. Undefined if it is no place. */
  understand(answer: string): string | undefined {
    const isKnown = (place: string) =>
      this.pattern.test(place) || place.split(',').every((part) => this.pattern.test(part));
    return [answer, plainPlace(answer)].find(isKnown);
  }
}
