// The functions of this file run in the page, so they use nothing outside themselves.

/** What the state says about a partition in one frame. */
export interface ExpectedPartition {
  readonly name: string;
  readonly leader: number | null;
  readonly isr: readonly number[];
  readonly replicas: readonly {
    readonly broker: number;
    readonly records: readonly { readonly offset: number; readonly text: string }[];
    /** The high watermark that applies to this replica's lane. Undefined if the lane needs no line. */
    readonly watermark: number | undefined;
  }[];
}

/** Compares the places of records, lines, bands and stars on the screen with the state. */
export function misplacedThings(partitions: readonly ExpectedPartition[]): string[] {
  const flaws: string[] = [];
  const all = (parent: ParentNode, selector: string) => [...parent.querySelectorAll<HTMLElement>(selector)];
  const box = (element: Element) => element.getBoundingClientRect();
  const middleX = (element: Element) => box(element).left + box(element).width / 2;
  const middleY = (element: Element) => box(element).top + box(element).height / 2;
  const spansY = (outer: Element, inner: Element) => Math.abs(middleY(outer) - middleY(inner)) < box(outer).height / 2;
  const spansX = (outer: Element, inner: Element) => Math.abs(middleX(outer) - middleX(inner)) < box(outer).width / 2;
  const isNear = (one: number, other: number) => Math.abs(one - other) <= 2;
  const columns = new Map<number, number>();
  // The columns belong either to the brokers, or to the places in the list of replicas.
  const keepsOrder = document.querySelector('.column-legend')?.textContent.includes('·');

  for (const { name, leader, isr, replicas } of partitions)
    for (const [index, { broker, records, watermark }] of replicas.entries()) {
      const check = (isTrue: boolean, flaw: string) => isTrue || flaws.push(`${name} on broker ${broker}: ${flaw}`);
      const replica = document.querySelector(`[data-replica="${name}@${broker}"]`)!;
      const partition = replica.closest('.partition')!;
      const head = replica.querySelector('.broker');
      const isInBand = all(partition, '.band').some((band) => spansY(band, replica) && spansX(band, replica));
      check(isInBand === isr.includes(broker), 'the band of the ISR is wrong');
      if (head) {
        const hasStar = getComputedStyle(head, '::before').content.includes('★');
        check(hasStar === (broker === leader || replica.textContent.includes('★')), 'the star is wrong');
      } else {
        const column = middleX(replica) - box(partition).left;
        check(isNear(column, columns.get(keepsOrder ? index : broker) ?? column), 'the broker has left its column');
        columns.set(keepsOrder ? index : broker, column);
        const hasStar = all(partition, '.star').some((star) => spansX(replica, star));
        check(hasStar === (broker === leader), 'the star is wrong');
        if (broker !== leader) continue;
      }

      const log = (head ? replica : partition).querySelector('.log')!;
      const drawn = all(log, '.record[data-offset]:not(:has([data-absence]))');
      // A single lane has no ruler, so it begins with its first record.
      const mark = head ? partition.querySelector<HTMLElement>('.ruler i') : drawn[0];
      const firstOffset = Number(mark?.dataset.offset ?? mark?.textContent ?? 0);
      const leftOf = (offset: number) => box(head ? mark! : log).left + (offset - firstOffset) * box(mark!).width;
      const wanted = records.filter(({ offset }) => offset >= firstOffset || !log.matches('.continued'));
      check(drawn.length === wanted.length, `${drawn.length} records instead of ${wanted.length}`);
      for (const { offset, text } of wanted) {
        const record = drawn.find((each) => isNear(box(each).left, leftOf(offset)));
        check(record?.textContent === text, `"${text}" is not under offset ${offset}`);
        check(!record || spansY(record, head ?? replica), `"${text}" is not in its lane`);
      }
      if (watermark === undefined || !mark || partition.querySelector('.coarse')) continue;
      const lines = all(partition, '.watermark > i, .single .line').filter((line) => spansY(line, log));
      const needsLine = head !== null || wanted.some(({ offset }) => offset >= watermark);
      const isRight = lines.every((line) => isNear(middleX(line), leftOf(Math.max(firstOffset, watermark))));
      check(isRight && lines.length === Number(needsLine), `the high watermark is not at ${watermark}`);
    }
  return flaws;
}

/** The claims of an English caption that the lanes or the producer contradict. */
export function falseClaims(): string[] {
  const caption = document.querySelector('.caption')!.firstChild?.textContent ?? '';
  const partition = /^([\w.-]+-\d+): /.exec(caption)?.[1];
  const lane = (id = '') =>
    document.querySelector<HTMLElement>(
      partition ? `[data-replica="${partition}@${id}"]` : `[data-replica$="@${id}"]`,
    )!;
  const isInIsr = (id?: string) => ['leader', 'in-sync'].includes(lane(id).dataset.role!);
  const isAcknowledged = document.querySelector<HTMLElement>('.producer')!.dataset.answer === 'acknowledgement';
  const isWaiting = document.querySelector<HTMLElement>('.producer')!.dataset.answer === 'write';
  const claims: readonly (readonly [RegExp, (...groups: string[]) => boolean])[] = [
    [
      /(?:elects|makes) broker (\d+)|Broker (\d+) is (?:elected|the new)/,
      (a, b) => lane(a ?? b).dataset.role === 'leader',
    ],
    [/Broker (\d+) leaves the ISR/, (id) => !isInIsr(id)],
    [/Broker (\d+) has caught up/, isInIsr],
    [/The leader, broker (\d+)/, (id) => lane(id).dataset.role === 'leader'],
    [/Broker (\d+) believes that it still leads/, (id) => lane(id).dataset.leads === 'true'],
    [
      /Broker (\d+) .* at offset (\d+), .*(?:removes|loses) "/,
      (id, offset) => !lane(id).querySelector(`.tile[data-offset="${offset}"]:not([data-absence])`),
    ],
    [/got no acknowledgement|the producer waits/, () => !isAcknowledged],
    [/(?:gets|has) its acknowledgement|^Acknowledged|acknowledges/, () => !isWaiting],
  ];
  return claims.flatMap(([pattern, isTrue]) => {
    const match = pattern.exec(caption);
    return match && !isTrue(...match.slice(1)) ? [`the picture contradicts "${caption}"`] : [];
  });
}

/** The picture's texts that are clipped, or that lie below another text, a record or a line. */
export function unreadableLabels(): string[] {
  const picture = document.querySelector('.cluster-picture')!;
  // These may be shortened, because their hints are complete. A star sits on the edge of its broker's id.
  const ignored = '.unseen, .health, .tile, .drawer, output, .star';
  const labels: { element: Element; box: DOMRect }[] = [];
  const texts = document.createTreeWalker(picture, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const element = texts.currentNode.parentElement!;
    if (!texts.currentNode.textContent!.trim() || element.closest(ignored) || !element.checkVisibility()) continue;
    const range = new Range();
    range.selectNode(texts.currentNode);
    // The box of a line is higher than its letters.
    for (const { x, y, width, height } of range.getClientRects())
      labels.push({ element, box: new DOMRect(x + 1, y + height * 0.2, width - 2, height * 0.6) });
  }
  const shapes = [...picture.querySelectorAll('.stage .tile, .watermark > i, .watermark b, .remark')].map(
    (element) => ({ element, box: element.getBoundingClientRect() }),
  );
  const flaws: string[] = [];
  for (const label of picture.querySelectorAll('.lane :is(.opener > *, .behind > *)')) {
    const [own, lane] = [label, label.closest('.lane')!].map((each) => each.getBoundingClientRect());
    // The box below a broker's name has a margin for Korean letters.
    const bottom = own!.bottom - Number.parseFloat(getComputedStyle(label).paddingBottom);
    if (own!.top < lane!.top - 1 || bottom > lane!.bottom + 1) flaws.push(`"${label.textContent}" leaves its lane`);
  }
  for (const { element, box } of labels) {
    let canScroll = false;
    for (let parent: Element | null = element; parent; parent = parent.parentElement) {
      if (getComputedStyle(parent).overflow === 'visible') continue;
      const { left, right, top, bottom } = parent.getBoundingClientRect();
      canScroll ||= parent.matches('.stage');
      if (box.left < left || box.right > right || (!canScroll && (box.top < top || box.bottom > bottom)))
        flaws.push(`"${element.textContent}" is clipped`);
    }
    for (const { element: other, box: area } of [...labels, ...shapes]) {
      if (other.contains(element) || other.closest('.stage') !== element.closest('.stage')) continue;
      if (box.left < area.right && area.left < box.right && box.top < area.bottom && area.top < box.bottom)
        flaws.push(`"${element.textContent}" is covered by "${other.textContent}"`);
    }
  }
  return flaws;
}

/** Lets the picture draw itself, and brings each movement to its end. */
export async function finishMovements(): Promise<void> {
  // The picture measures its size in one frame, and arranges its lanes in the next one.
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  for (const animation of document.querySelector('.cluster-picture')!.getAnimations({ subtree: true }))
    animation.finish();
}

/** A script for the page's start. It hands the frames to the picture late, as a busy computer does. */
export function delayFrames(ms: number): void {
  class LateChannel extends MessageChannel {
    constructor() {
      super();
      let queue = Promise.resolve();
      this.port1.addEventListener('message', (event) => {
        const name = event.data?.argumentList?.[0]?.value?.name;
        if (!event.isTrusted || (name !== 'past' && name !== 'present')) return;
        event.stopImmediatePropagation();
        const due = new Promise<void>((resolve) => setTimeout(resolve, name === 'past' ? ms : 0));
        queue = queue
          .then(() => due)
          .then(() => void this.port1.dispatchEvent(new MessageEvent('message', { data: event.data })));
      });
    }
  }
  Object.assign(globalThis, { MessageChannel: LateChannel });
}

/** A script for the page's start. It keeps the updates that the engine sends to the picture through Comlink. */
export function keepPictureUpdates(): void {
  const pictureUpdates: unknown[] = [];
  class WatchedChannel extends MessageChannel {
    constructor() {
      super();
      this.port1.addEventListener('message', ({ data }) => {
        const update = data?.argumentList?.[0]?.value;
        if (update?.name === 'past' || update?.name === 'present') pictureUpdates.push(update);
      });
    }
  }
  Object.assign(globalThis, { pictureUpdates, MessageChannel: WatchedChannel });
}
