import { hinted } from './hints';
import { clockText, type Shown } from './story';
import { useTranslate } from './translation';

const maxLines = 4;

/** What an operator sees first: the alerts, and the last important lines of the nodes' logs. */
export function Monitor({ scene, story, frameIndex }: Shown) {
  const translate = useTranslate();
  // Only the scene of the present has log lines. For the past, each frame has the lines since the previous frame.
  const lines = (scene.logLines ?? story.frames.slice(0, frameIndex + 1).flatMap(({ logLines }) => logLines)).slice(
    -maxLines,
  );
  return (
    <section class="monitor" aria-label={translate(['Alerts and log lines'])}>
      <div class="alerts">
        {/* An alert's field `counts` is a sentence that explains what its metric counts. */}
        {scene.alerts.map(({ name, value, isFiring, counts: explanation }) => (
          <div key={name} class={isFiring ? 'firing' : ''} {...hinted(`${name}: ${translate([explanation])}`)}>
            <span role="img" aria-label={translate([isFiring ? 'alert' : 'no alert'])}>
              {isFiring ? '▲' : '✓'}
            </span>{' '}
            {name} {value}
          </div>
        ))}
      </div>
      <div class="node-logs">
        {lines.map(({ timeMs, node, level, message }, index) => (
          <div key={`${index} ${message}`} data-level={level} {...hinted(`kafka-lab log ${node}: ${message}`)}>
            {clockText(timeMs)} <b>{node}</b> {level} {message}
          </div>
        ))}
      </div>
    </section>
  );
}
