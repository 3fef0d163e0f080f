// The header's one word on the cluster, and the reasons for it.
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {stream} from "../api/stream";
import type {ViewRequest} from "../api/subscription";
import type {Dashboard, NodeEvent} from "../api/types";
import {useView} from "../api/views";
import {problemsOf} from "../map/problems";
import {LAPSES_TOLERATED, lapseSentence, recentLapses, ROLE_CHANGES_READ} from "../pages/lapses";
import {useStrategies} from "../strategies/halts";
import {ALL, haltSentence, haltWord} from "../strategies/rules";
import {State} from "./badges";
import {Problem} from "./data_table";
import {Modal} from "./modal";

export const ALL_IS_WELL = "All nodes are up, and all connections are live.";

export function roleChangesOf(node: string): ViewRequest {
  return {view: "events", node, query: {kind: "role_changed", limit: String(ROLE_CHANGES_READ)}};
}

/** A sentence if the master's lease keeps lapsing. Only the master sees every lapse. */
export function useUnsteadiness({cluster: {clustered, master}}: Dashboard): string | undefined {
  const {node, rows} = useView<NodeEvent>(clustered && master ? roleChangesOf(master) : undefined);
  const lapses = recentLapses(rows, stream.now);
  return lapses.length > LAPSES_TOLERATED ? lapseSentence(node, rows, stream.now) : undefined;
}

/** Not healthy unless it is known that nothing is halted. */
export function Verdict({dashboard}: {dashboard: Dashboard}): VNode {
  const [isOpen, setOpen] = useState(false);
  const {head, halts} = useStrategies();
  const unsteadiness = useUnsteadiness(dashboard);
  const problems = problemsOf(dashboard);
  const [widest] = halts;
  const state = (): VNode => {
    if (!stream.isLive) return <State of="unknown" />;
    if (widest?.scope === ALL) return <State of={haltWord(widest)} tone="bad" />;
    if (problems.length > 0) return <State of="degraded" />;
    return <State of={widest ? "partly halted" : !head ? "unknown" : unsteadiness ? "unsteady" : "healthy"} />;
  };
  const reasons = [
    !stream.isLive && `There is no news from ${dashboard.cluster.node}.`,
    !head && "It is not known whether trading is halted.",
    ...problems,
    ...halts.map(haltSentence),
    unsteadiness,
  ].flatMap((text) => text || []);
  return (
    <>
      <button class="verdict" title={reasons.slice(0, 5).join("\n") || ALL_IS_WELL} onClick={() => setOpen(true)}>
        {state()}
      </button>
      {isOpen && (
        <Modal title="The cluster's state" onClose={() => setOpen(false)}>
          {reasons.map((text) => (
            <Problem key={text} text={text} />
          ))}
          {reasons.length === 0 && <p class="good">{ALL_IS_WELL}</p>}
          <div class="buttons">
            <button class="button" onClick={() => setOpen(false)}>
              Close
            </button>
          </div>
        </Modal>
      )}
    </>
  );
}
