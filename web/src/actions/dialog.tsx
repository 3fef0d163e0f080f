import type {VNode} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {call} from "../api/login";
import {stream} from "../api/stream";
import {Problem} from "../parts/data_table";
import {Modal} from "../parts/modal";
import {type Action, commandLine, NO_OPTIONS} from "./catalogue";
import {type Outcome, outcomeOf} from "./outcome";

const ACTION_TIMEOUT_MS = 25_000;
const DONE_SHOWN_MS = 6000;
const REASON_MAX = 200;

// One dialog for the page: it must outlive the row or panel that opened it.
let asked: Action | undefined;
let done: string | undefined;

function ask(action: Action | undefined): void {
  asked = action;
  stream.onChange();
}

function announce(text: string): void {
  done = text;
  setTimeout(() => {
    if (done === text) done = undefined;
  }, DONE_SHOWN_MS);
}

function isAllowed({scope}: Action): boolean {
  return stream.scopes.some((each) => each === scope || (scope === "stop" && each !== "read"));
}

/** Other actions are chosen by what the page shows, so they wait until that is current. */
function isAvailable({scope, isUrgent}: Action): boolean {
  return scope === "stop" || isUrgent || stream.isLive;
}

/** Absent without the scope, which the server checks as well. */
export function ActionButton({action, label}: {action: Action; label: string}): VNode | null {
  if (!isAllowed(action)) return null;
  return (
    <button
      class={action.isDestructive ? "button risky" : "button"}
      disabled={!isAvailable(action)}
      title={action.title}
      onClick={() => ask(action)}
    >
      {label}
    </button>
  );
}

/** It takes the focus, which the button that was disabled meanwhile has lost. */
function Report({outcome}: {outcome: Outcome}): VNode {
  const report = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => report.current?.focus(), [outcome]);
  return (
    <div ref={report} role="alert" tabIndex={-1}>
      {[outcome.text, ...outcome.warnings].map((text) => (
        <Problem key={text} text={text} />
      ))}
    </div>
  );
}

function Result({action, outcome}: {action: Action; outcome: Outcome}): VNode {
  return (
    <Modal title={`${action.title}: what has happened`} onClose={() => ask(undefined)}>
      <Report outcome={outcome} />
      <div class="buttons">
        <button class="button" onClick={() => ask(undefined)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

function Confirmation({action}: {action: Action}): VNode {
  const [options, setOptions] = useState({...NO_OPTIONS, ...action.initial});
  const [typed, setTyped] = useState("");
  const [isBusy, setBusy] = useState(false);
  const [outcome, setOutcome] = useState<Outcome>();
  const perform = async (): Promise<void> => {
    setBusy(true);
    const answer = await call(action.request(options), ACTION_TIMEOUT_MS).catch(() => undefined);
    const ended = outcomeOf(action, answer, stream.now);
    setBusy(false);
    if (answer?.status === 401) stream.endLogin(`${action.title}: ${ended.text}`);
    else if (ended.state === "done") announce(ended.text);
    else if (asked === action) return setOutcome(ended);
    else stream.notice = `${action.title}: ${[ended.text, ...ended.warnings].join("; ")}`;
    if (asked === action) ask(undefined);
  };
  if (outcome?.state === "incomplete") return <Result action={action} outcome={outcome} />;
  const isConfirmed = action.typeToConfirm === undefined || typed.trim() === action.typeToConfirm;
  return (
    <Modal title={`${action.title}?`} onClose={() => ask(undefined)}>
      <p>{action.effect}</p>
      {action.targets && (
        <label class="field">
          {action.targets.label}
          <select onChange={(event) => setOptions({...options, target: event.currentTarget.value})}>
            <option value="">{action.targets.any}</option>
            {action.targets.names.map((name) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
      {action.reasonLabel && (
        <label class="field">
          {action.reasonLabel}
          <input
            type="text"
            maxLength={REASON_MAX}
            value={options.reason}
            onInput={(event) => setOptions({...options, reason: event.currentTarget.value})}
          />
        </label>
      )}
      {action.slippageLabel && (
        <label class="field">
          {action.slippageLabel}
          <input
            type="text"
            inputMode="decimal"
            value={options.slippage}
            onInput={(event) => setOptions({...options, slippage: event.currentTarget.value.trim()})}
          />
        </label>
      )}
      {action.checks?.map(([option, label]) => (
        <label key={option} class="check">
          <input
            type="checkbox"
            checked={options[option]}
            onChange={(event) => setOptions({...options, [option]: event.currentTarget.checked})}
          />
          {label}
        </label>
      ))}
      {action.consequence && (
        <p aria-live="polite">
          <b>{action.consequence(options)}</b>
        </p>
      )}
      <p class="muted">The same from a terminal:</p>
      <pre class="command">{commandLine(action, options)}</pre>
      {action.typeToConfirm && (
        <label class="field">
          Type {action.typeToConfirm} to confirm
          <input type="text" onInput={(event) => setTyped(event.currentTarget.value)} />
        </label>
      )}
      {outcome && <Report outcome={outcome} />}
      <div class="buttons">
        <button class="button" autofocus onClick={() => ask(undefined)}>
          {isBusy ? "Close" : "Go back"}
        </button>
        <button
          class={action.isDestructive ? "button danger" : "button primary"}
          disabled={isBusy || !isConfirmed || !isAvailable(action)}
          onClick={perform}
        >
          {isBusy ? "Working…" : action.title}
        </button>
      </div>
    </Modal>
  );
}

export function ActionDialog(): VNode {
  if (stream.needsToken) asked = undefined;
  return (
    <>
      {asked && <Confirmation action={asked} />}
      <div role="status">{done && <p class="toast">{done}</p>}</div>
    </>
  );
}
