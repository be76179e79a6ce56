import { useEffect, useMemo, useRef } from 'preact/hooks';
import { ClusterPicture } from '../../features/views/picture/page/clusterPicture';
import { wholeFilm } from '../../features/views/picture/page/story';
import { translate } from '../page/preferences';
import { Problem } from '../page/problem';
import './accident.css';
import { accidentFrame, closeAccident, type ShownAccident } from './shownAccident';

/** The film of an accident below a banner. It takes the place of the live picture. */
export function AccidentPicture({ answer }: Pick<ShownAccident, 'answer'>) {
  const film = answer?.ok ? answer.value.film : undefined;
  const received = useMemo(() => film && wholeFilm([film]), [film]);
  const losesMemory = film?.frames.some(({ truncations }) => truncations.some(({ isPowerFailure }) => isPowerFailure));
  const banner = useRef<HTMLParagraphElement>(null);
  // The menu that had the focus is gone.
  useEffect(() => void (document.activeElement === document.body && banner.current!.focus()), []);
  return (
    <div class="site-accident">
      <div class="site-notice">
        <p ref={banner} tabIndex={-1} role="status">
          <b>{translate(['An accident on a separate cluster.'])}</b> <span>{translate(['Yours is unchanged.'])}</span>
        </p>
        <button type="button" class="site-primary" onClick={closeAccident}>
          {translate(['Back to my cluster'])}
        </button>
      </div>
      {!answer && <p>{translate(['Searching for accidents'])}…</p>}
      {answer?.ok === false && <Problem text={answer.error} />}
      {received && (
        <ClusterPicture
          received={received}
          translate={translate}
          subject={losesMemory ? 'disks' : undefined}
          isTold
          onFrame={(index) => accidentFrame.set(index)}
          isLive={false}
          isWholePage={false}
        />
      )}
    </div>
  );
}
