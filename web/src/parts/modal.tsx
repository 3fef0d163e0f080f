import type {ComponentChildren, VNode} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";

interface Props {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
}

export function Modal({title, onClose, children}: Props): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const opener = document.activeElement as HTMLElement | null;
    dialog.current?.showModal();
    // A dialog belongs to the view that opened it.
    const close = (): void => dialog.current?.close();
    addEventListener("hashchange", close);
    return () => {
      removeEventListener("hashchange", close);
      setTimeout(() => document.querySelector("dialog[open]") ?? opener?.focus());
    };
  }, []);
  return (
    <dialog ref={dialog} aria-labelledby="dialog-title" onClose={onClose}>
      <h2 id="dialog-title">{title}</h2>
      {children}
    </dialog>
  );
}
