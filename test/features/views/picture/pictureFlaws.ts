import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

/** A page of Playwright or of Puppeteer. */
interface ScriptablePage {
  evaluate(script: string): Promise<unknown>;
}

const axeScript = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Runs in the page. Only the bar's problems, records and log lines may be shortened: their hints are complete. */
function cutOffElements(): string[] {
  const picture = document.querySelector('.cluster-picture')!;
  const frame = picture.getBoundingClientRect();
  const mayBeShortened = '.unseen, .health, .health *, .log *, .node-logs *, .records *, .tree *, svg *';
  const isCutOff = (element: Element) => {
    const { left, right, width } = element.getBoundingClientRect();
    if (width === 0 || element.matches(mayBeShortened)) return false;
    const overflows =
      !element.matches('.log, .dot, .watermark i, .cursor i') && element.scrollWidth > element.clientWidth + 1;
    const isTooHigh =
      element.matches('.caption, .lane .broker, .opener > small') && element.scrollHeight > element.clientHeight + 2;
    return isTooHigh || left < frame.left - 1 || right > frame.right + 1 || (element.clientWidth > 0 && overflows);
  };
  const found = [...picture.querySelectorAll('*')].filter(isCutOff);
  if (frame.right > innerWidth + 1) found.push(picture);
  return found.map((element) => `cut off: ${element.outerHTML.slice(0, 100)}`);
}

/** What is wrong with the picture at the page's present size: the findings of axe, and elements that are cut off. */
export async function pictureFlaws(page: ScriptablePage, axeScope = 'html'): Promise<readonly string[]> {
  if (!(await page.evaluate("'axe' in window"))) await page.evaluate(`${axeScript}; undefined`);
  return (await page.evaluate(`(async () => {
    // The picture measures its width in one frame, and arranges its lanes in the next one.
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish();
    const { violations } = await axe.run('${axeScope}', { rules: { 'target-size': { enabled: true } } });
    const found = violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => id + ': ' + html.slice(0, 100)));
    return [...found, ...(${cutOffElements})()];
  })()`)) as string[];
}

/** Commands that leave a cluster with every kind of thing that the picture draws. The cluster must exist. */
export const eventfulCommands: readonly string[] = [
  'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3,2:3:1',
  `kafka-topics --bootstrap-server localhost:9092 --create --topic ${'long'.repeat(12)} --replica-assignment 2`,
  'kafka-lab produce orders tea <b>milk</b> bread --partition 0',
  'kafka-console-consumer --bootstrap-server localhost:9092 --topic orders --group g --from-beginning --max-messages 2',
  'kafka-lab fault fill-disk 1',
  'kafka-lab clock advance 20s',
  'kafka-lab fault pause 3',
  'kafka-lab produce orders tofu --partition 0 --acks 1',
];
