import { useRef, useState } from 'preact/hooks';
import type { Message, Phrase } from '../../base/text/phrase';
import { downloadExport } from '../files/transfers';
import { useCourse } from '../lesson/course';
import { Dialog } from '../page/dialog';
import { translate } from '../page/preferences';
import { Problem } from '../page/problem';
import { useEngineAnswer } from '../page/useEngineAnswer';
import { activePlace } from '../terminal/page/openTerminals';
import type { Shared } from './linkService';

export function ShareButton() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        {translate(['Share'])}
      </button>
      {isOpen && <ShareDialog onClose={() => setOpen(false)} />}
    </>
  );
}

type Subject = 'lab' | 'cluster';

function ShareDialog({ onClose }: { readonly onClose: () => void }) {
  const [choice, setChoice] = useState<Subject>('lab');
  const course = useCourse();
  // A link cannot name a lab from a user's file.
  const lab = course?.ok ? course.value.find(({ isActive }) => isActive) : undefined;
  const subject = lab ? choice : 'cluster';
  const option = (name: Subject, label: Message) => (
    <label>
      <input type="radio" name="subject" checked={name === subject} onChange={() => setChoice(name)} />{' '}
      {translate(label)}
    </label>
  );
  return (
    <Dialog title={translate(['Share a link'])} onClose={onClose}>
      {lab && (
        <div class="site-actions" role="radiogroup" aria-label={translate(['Share a link'])}>
          {option('lab', ['The lab "{0}", from its beginning', lab.title])}
          {option('cluster', ['The cluster as it is now'])}
        </div>
      )}
      {course && <Outcome key={subject} subject={subject} />}
    </Dialog>
  );
}

function Outcome({ subject }: { readonly subject: Subject }) {
  const answer = useEngineAnswer((engine) => engine.links.share(activePlace.value, subject), []);
  if (!answer) return <p role="status">{translate(['Making the link and testing it...'])}</p>;
  if (!answer.ok) return <Problem text={answer.error} />;
  const shared = answer.value;
  return shared.link === undefined ? <ExportOffer reason={shared.needsExport} /> : <LinkToCopy {...shared} />;
}

function LinkToCopy({ link, notes, hasSite }: Extract<Shared, { link: string }>) {
  const field = useRef<HTMLTextAreaElement>(null);
  const [status, setStatus] = useState<Message>();
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(link);
      setStatus(['The link is copied.']);
    } catch {
      // A site without HTTPS has no clipboard, and a user can forbid it.
      field.current?.select();
      setStatus(['The browser does not let the page copy. The link is selected, so copy it yourself.']);
    }
  };
  return (
    <>
      <textarea ref={field} aria-label={translate(['The link'])} rows={4} readOnly value={link} />
      {!hasSite && (
        <p>{translate(['The receiver opens their own kafka-lab.html, and pastes it under "Open a link".'])}</p>
      )}
      {notes.map((note) => (
        <p key={note[0]}>{translate(note)}</p>
      ))}
      <div class="site-actions">
        <button type="button" class="site-primary" onClick={copy}>
          {translate(['Copy the link'])}
        </button>
        <span role="status">{status && translate(status)}</span>
      </div>
    </>
  );
}

function ExportOffer({ reason }: { readonly reason: Message }) {
  const [problem, setProblem] = useState<Phrase>();
  const download = async () => {
    const result = await downloadExport();
    setProblem(result.ok ? undefined : result.error);
  };
  return (
    <>
      <p role="alert">{translate(['No link can hold this cluster: {0}. Send the export instead.', reason])}</p>
      <Problem text={problem} />
      <div class="site-actions">
        <button type="button" class="site-primary" onClick={download}>
          {translate(['Download the export'])}
        </button>
      </div>
    </>
  );
}
