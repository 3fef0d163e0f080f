// The halt button, and what every view says while a halt is in force.
import type {VNode} from "preact";
import {ActionButton} from "../actions/dialog";
import {changeHalt, halt, resume} from "../actions/trading";
import {stream} from "../api/stream";
import type {Table} from "../api/subscription";
import type {Halt, Strategies} from "../api/types";
import {useView} from "../api/views";
import {counted, time} from "../format";
import {linkTo} from "../route";
import {ALL, haltSentence, widestFirst} from "./rules";

export type StrategiesView = Table<never, Strategies> & {halts: Halt[]};

export function useStrategies(): StrategiesView {
  const view = useView<never, Strategies>({view: "strategies"});
  return {...view, halts: widestFirst(view.head?.halts ?? [])};
}

interface ButtonProps {
  scope: string;
  halts: Halt[];
  label?: string;
}

/** With a label of its own it always offers a full halt, as one expects of the button in the header. */
export function HaltButton({scope, halts, label}: ButtonProps): VNode {
  const inForce = halts.find((each) => each.scope === scope);
  if (inForce && !label) return <ActionButton label="Change halt" action={changeHalt(inForce)} />;
  return <ActionButton label={label ?? "Halt"} action={halt(scope, inForce !== undefined)} />;
}

/** Absent unless the scope has a halt of its own. */
export function ResumeButton({scope, halts, label = "Resume"}: ButtonProps): VNode | null {
  const inForce = halts.find((each) => each.scope === scope);
  return inForce ? <ActionButton label={label} action={resume(inForce, halts)} /> : null;
}

/** One line however many halts there are, because it stays on the screen. */
export function HaltBanner({view: {halts, error}}: {view: StrategiesView}): VNode | null {
  const [widest, ...others] = halts;
  if (error && stream.isLive)
    return (
      <p class="banner">
        <b class="warn">Whether trading is halted is not known.</b> {error.message}
      </p>
    );
  if (!widest) return null;
  return (
    <p class="banner halt-banner">
      <b role="alert">{haltSentence(widest)}</b>
      <span>since {time(widest.at_ms, stream.now, "s")} UTC</span>
      {widest.flatten && (
        <span class="reason" title={widest.flatten.text}>
          {widest.flatten.text}
        </span>
      )}
      {widest.reason && (
        <q class="reason" title={widest.reason}>
          {widest.reason}
        </q>
      )}
      <ResumeButton scope={widest.scope} halts={halts} label={widest.scope === ALL ? "Resume all" : "Resume"} />
      {others.length > 0 && <a href={linkTo("strategies")}>{counted(others.length, "more halt")}</a>}
    </p>
  );
}
