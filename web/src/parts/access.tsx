import type {VNode} from "preact";
import {useRef, useState} from "preact/hooks";
import {call, keepToken, token} from "../api/login";
import {stream} from "../api/stream";
import {age, time} from "../format";
import {Modal} from "./modal";

const END_ANNOUNCED_MS = 600_000;

function actWith(text: string): void {
  keepToken(text);
  stream.notice = undefined;
  stream.reconnect();
}

async function whyRefused(text: string): Promise<string | undefined> {
  if (!/^[\x21-\x7e]+$/.test(text)) return "a token is one word of printable ASCII";
  const answer = await call({method: "GET", path: "/api/v1/ui/session", token: text}).catch(() => undefined);
  return answer ? answer.error?.message : "the node does not answer";
}

export function LoginForm({onDone}: {onDone?: () => void}): VNode {
  const input = useRef<HTMLInputElement>(null);
  const [failure, setFailure] = useState<string>();
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    const text = input.current?.value.trim() ?? "";
    const why = await whyRefused(text);
    setFailure(why);
    if (why) return;
    actWith(text);
    onDone?.();
  };
  return (
    <form onSubmit={submit}>
      <p>
        Run <code>cafctl ui</code> for a link that logs you in, or enter a token of <code>control.tokens</code>. It is
        kept until this tab closes.
      </p>
      <div class="filters">
        <label class="field">
          Token
          <input ref={input} type="password" autocomplete="off" required />
        </label>
        <button class="button primary" type="submit">
          Log in
        </button>
      </div>
      {failure && (
        <p class="problem" role="alert">
          Not logged in: {failure}
        </p>
      )}
    </form>
  );
}

/** So that nobody finds out only when reaching for the halt button. */
export function LoginEndBanner(): VNode | null {
  const left = (stream.loginEndsAt ?? Infinity) - stream.now;
  if (left > END_ANNOUNCED_MS) return null;
  return (
    <p class="banner">
      <b class="warn">This login ends in {age(left)}.</b>
      <span>
        <code>cafctl ui</code> makes another.
      </span>
    </p>
  );
}

/** Says what this page may do, and lets the user change that. */
export function Access(): VNode {
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  const writes = stream.scopes.filter((scope) => scope !== "read").join(" and ");
  return (
    <>
      <button class={writes ? "button access can-write" : "button access"} onClick={() => setOpen(true)}>
        {writes ? `May ${writes}` : "Read-only"}
      </button>
      {isOpen && (
        <Modal title={writes ? `This page may ${writes}` : "This page only looks"} onClose={close}>
          {stream.loginEndsAt && <p>This login ends at {time(stream.loginEndsAt, stream.now, "s")} UTC.</p>}
          <LoginForm onDone={close} />
          <div class="buttons">
            <a class="muted" href="/ui/licences.txt">
              Licences
            </a>
            {token() && (
              <button
                class="button"
                onClick={() => {
                  stream.endLogin();
                  close();
                }}
              >
                Log out
              </button>
            )}
            <button class="button" onClick={close}>
              Close
            </button>
          </div>
        </Modal>
      )}
    </>
  );
}
