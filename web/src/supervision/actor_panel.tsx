import type {VNode} from "preact";
import {killActor, restartActor} from "../actions/catalogue";
import {ActionButton} from "../actions/dialog";
import {stream} from "../api/stream";
import type {TreeDetail, TreeRow} from "../api/types";
import {useView} from "../api/views";
import {age, count, time, UNKNOWN, words} from "../format";
import {toneOfEvent} from "../pages/event_text";
import {State} from "../parts/badges";
import {Facts, Panel} from "../parts/controls";
import {Problem, Problems} from "../parts/data_table";
import {linkHere} from "../route";
import {Budget} from "./budget";
import {budgetText, exactSpan, nameOf, obstacles, stateOf} from "./tree";

const STRATEGIES = {
  one_for_one: "A child that fails restarts alone.",
  simple_one_for_one: "A child that fails restarts alone.",
  rest_for_one: "A child that fails restarts with the children that started after it.",
  one_for_all: "When a child fails, all children restart.",
};

function Settings({supervisor, title}: {supervisor: TreeRow; title: string}): VNode {
  const {strategy, backoff} = supervisor;
  return (
    <section class="supervisor-settings" aria-label="Settings in force">
      <h3>{title}</h3>
      <Budget row={supervisor} />
      <Facts
        of={[
          ["Restart budget", budgetText(supervisor)],
          ["Strategy", strategy ?? UNKNOWN],
          ["Back-off", backoff ? `${exactSpan(backoff.first_ms)} to ${exactSpan(backoff.cap_ms)}` : UNKNOWN],
          ["Jitter", backoff ? `${backoff.jitter_percent} %` : UNKNOWN],
        ]}
      />
      {strategy && <p class="muted">{STRATEGIES[strategy]}</p>}
    </section>
  );
}

function Actions({node, row: {path, type}, offersKill}: {node: string; row: TreeRow; offersKill: boolean}): VNode {
  return (
    <>
      <div class="buttons leading">
        {path.includes("/") && <ActionButton label="Restart" action={restartActor(node, path)} />}
        {offersKill && <ActionButton label="Kill" action={killActor(node, path)} />}
        {type === "supervisor" && (
          <a class="button" href={linkHere({path, after: ""})}>
            Show only this
          </a>
        )}
      </div>
      {!stream.scopes.includes("operate") ? (
        <Problem text="To kill or restart an actor, log in with `cafctl ui`." />
      ) : (
        !offersKill && (
          <p class="problem">
            There is no Kill here, because {node} runs without <code>--allow-chaos</code>. An actor that hangs can be
            killed from <a href={linkHere({mode: "table"})}>the table</a>.
          </p>
        )
      )}
    </>
  );
}

export function ActorPanel({node, path, offersKill}: {node: string; path: string; offersKill: boolean}): VNode {
  const actor = useView<never, TreeDetail>({view: "actor", node, query: {path, events: "20"}});
  const {row, supervisor, events = []} = actor.head ?? {};
  return (
    <Panel title={nameOf(path)} closes={{select: ""}}>
      <p class="muted">
        <code>{path}</code>
      </p>
      <Problems sources={[actor]} />
      {row && (
        <>
          <p class="standing">
            <State of={stateOf(row)} />
            <span class="muted">
              {row.type} on {node}
            </span>
            <span class="warn">{obstacles(row)}</span>
          </p>
          <Actions node={node} row={row} offersKill={offersKill} />
          <Facts
            of={[
              ["In this state", age(stream.now - Date.parse(row.since))],
              ["Restarts", count(row.restarts)],
              ["Mailbox", count(row.mailbox)],
            ]}
          />
          <p>
            <span class="muted">Last exit:</span> {row.last_end?.text ?? "none"}
          </p>
          {row.type === "supervisor" ? (
            <Settings supervisor={row} title="Settings in force" />
          ) : (
            supervisor && <Settings supervisor={supervisor} title={`Supervised by ${nameOf(supervisor.path)}`} />
          )}
          <details>
            <summary>History</summary>
            <ol class="timeline">
              {[...events].reverse().map((event) => (
                <li key={event.seq} class={`tone-${toneOfEvent(event)}`}>
                  <time>{time(event.at, stream.now)}</time>
                  {words(event.kind)}
                  {event.subject !== path && ` (${nameOf(event.subject)})`}
                  {event.cause && `: ${event.cause}`}
                </li>
              ))}
            </ol>
          </details>
        </>
      )}
    </Panel>
  );
}
