import type {ComponentChildren, VNode} from "preact";
import type {Tone} from "./badges";

interface Props {
  label: string;
  href?: string;
  tone?: Tone | false;
  note?: string | false;
  children: ComponentChildren;
}

/** A number that can be read from across a room. */
export function Figure({label, href, tone, note, children}: Props): VNode {
  const content = (
    <>
      <span>{label}</span>
      <b class={tone || undefined}>
        {children}
        {note && <small> {note}</small>}
      </b>
    </>
  );
  return href ? (
    <a class="card figure" href={href}>
      {content}
    </a>
  ) : (
    <div class="card figure">{content}</div>
  );
}
