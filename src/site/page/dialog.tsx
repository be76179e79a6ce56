import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { translate } from './preferences';

interface DialogProps {
  readonly title: string;
  /** Called for Escape and for the close button. The dialog stays open until its parent stops rendering it. */
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/**
 * A modal dialog. It gives the focus to the child with `autofocus`, and afterwards back to the element that had it.
 * Put its buttons into an element of the class "site-actions", and give the main button the class "site-primary".
 */
export function Dialog({ title, onClose, children }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  useLayoutEffect(() => {
    const dialog = element.current!;
    dialog.showModal();
    return () => {
      dialog.close();
      restoreCaret();
    };
  }, []);
  const cancel = (event: Event) => {
    // A file input sends this event too, when the user closes its picker.
    if (event.target !== element.current) return;
    event.preventDefault();
    onClose();
  };
  // A browser closes the dialog at the second Escape, even if the page objects.
  const stayOpen = () => {
    if (element.current?.isConnected && !element.current.open) element.current.showModal();
  };
  return (
    <dialog ref={element} class="site-dialog" aria-labelledby={titleId} onCancel={cancel} onClose={stayOpen}>
      <div class="site-dialog-head">
        <h2 id={titleId}>{title}</h2>
        <CloseButton onClick={onClose} />
      </div>
      <div class="site-dialog-body">{children}</div>
    </dialog>
  );
}

/** Chromium gives the focus back to a terminal's field, but not the caret. The field would ignore typed letters. */
function restoreCaret(): void {
  const field = document.activeElement;
  if (!(field instanceof HTMLTextAreaElement)) return;
  field.blur();
  field.focus();
}

export function CloseButton({ onClick }: { readonly onClick: () => void }) {
  return (
    <button type="button" class="site-quiet site-close" aria-label={translate(['Close'])} onClick={onClick}>
      ×
    </button>
  );
}
