import type {VNode} from "preact";
import {stream} from "../api/stream";
import type {ChaosRun, Dashboard} from "../api/types";
import {memberNames, useViews} from "../api/views";
import {span, time} from "../format";
import {State} from "../parts/badges";
import {Problems} from "../parts/data_table";
import {latestRuns, stepState, toneOfRun} from "./chaos_runs";

function Run({run, isOpen}: {run: ChaosRun; isOpen: boolean}): VNode {
  return (
    <section class="card chaos-run">
      <header>
        <h2>{run.script}</h2>
        <State of={run.state} tone={toneOfRun(run.state)} />
        <span class="muted">
          by {run.who} via {run.via}, at {time(run.began, stream.now, "s")} UTC
        </span>
        <b>{span(run.elapsed_ms)}</b>
      </header>
      {run.why && <p>{run.state === "running" ? `Now: ${run.why}` : run.why}</p>}
      {run.faults.length > 0 && (
        <ul class="faults" aria-label="Active faults">
          {run.faults.map((text, at) => (
            <li key={at}>
              <State of="active fault" tone="warn" /> {text}
            </li>
          ))}
        </ul>
      )}
      <details open={isOpen}>
        <summary>
          {run.steps_done} of {run.steps_total} steps over
          {run.steps.length < run.steps_total &&
            `; only steps ${run.steps[0]?.number} to ${run.steps.at(-1)?.number} are shown`}
        </summary>
        <ol>
          {run.steps.map((step) => (
            <li key={step.number}>
              <span class="muted">{step.number}</span>
              <State of={stepState(run, step)} tone={toneOfRun(stepState(run, step))} />
              <span>{step.text}</span>
            </li>
          ))}
        </ol>
      </details>
    </section>
  );
}

export function ChaosPage({dashboard}: {dashboard: Dashboard}): VNode {
  const sources = useViews<ChaosRun>(memberNames(dashboard).map((node) => ({view: "chaos_runs", node})));
  const runs = latestRuns(sources.flatMap(({rows}) => rows));
  const allowed = dashboard.nodes.filter((node) => node.chaos_allowed).map(({name}) => name);
  return (
    <>
      <Problems sources={sources} />
      <p class="muted">{allowed.length > 0 ? `Chaos is allowed on ${allowed.join(", ")}.` : "No node allows chaos."}</p>
      {runs.length === 0 && (
        <p class="card empty">
          {sources.some(({head, error}) => !head && !error) ? (
            "Loading…"
          ) : (
            <>
              No node remembers a run. Start one with <code>caf-chaos run SCRIPT --addr NODE</code>.
            </>
          )}
        </p>
      )}
      {runs.map((run, at) => (
        <Run key={run.id} run={run} isOpen={at === 0 || run.state === "running"} />
      ))}
    </>
  );
}
