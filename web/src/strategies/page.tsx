import type {VNode} from "preact";
import {ActionButton} from "../actions/dialog";
import {revokeKey} from "../actions/trading";
import {stream} from "../api/stream";
import type {Dashboard, Halt, Limited, Program, StrategyKey, StrategySession} from "../api/types";
import {useView} from "../api/views";
import {count, span, time} from "../format";
import {State} from "../parts/badges";
import {Facts, Search} from "../parts/controls";
import {type Column, DataTable, Problem, Problems} from "../parts/data_table";
import {linkTo, parameter} from "../route";
import {HaltButton, ResumeButton, useStrategies} from "./halts";
import {LimitsAndUse} from "./limits";
import {ProgramHosts} from "./program";
import {haltOfPool, haltsAround, haltSentence, haltWord, KEY_TONES, scopeTitle} from "./rules";

/** More would make the page slow to answer a click. */
const KEYS_SHOWN_MAX = 30;
const KEYS_WITHOUT_SEARCH_MAX = 4;
const SESSIONS_SHOWN_MAX = 6;

function Halts({halts}: {halts: Halt[]}): VNode {
  const action: Column<Halt> = {name: "Action", cell: ({scope}) => <ResumeButton scope={scope} halts={halts} />};
  return (
    <section class="card">
      <header>
        <h2>Halts in force</h2>
      </header>
      <DataTable
        label="Halts"
        rows={halts}
        rowKey={({scope}) => scope}
        empty=""
        columns={[
          {name: "For", cell: ({scope}) => scopeTitle(scope)},
          {name: "State", cell: (halt) => <State of={haltWord(halt)} tone="bad" />},
          {name: "Keeps orders", cell: (halt) => (halt.keep_orders ? "yes" : "no")},
          {name: "Since, UTC", kind: "code", cell: (halt) => time(halt.at_ms, stream.now, "s")},
          {name: "Flatten", kind: "text", cell: ({flatten}) => flatten?.text},
          {name: "Reason", kind: "text", cell: ({reason}) => reason},
          ...(stream.scopes.includes("operate") ? [action] : []),
        ]}
      />
    </section>
  );
}

function Sessions({sessions}: {sessions: StrategySession[]}): VNode {
  if (sessions.length === 0) return <>none</>;
  return (
    <ul class="sessions">
      {sessions.slice(0, SESSIONS_SHOWN_MAX).map(({name, lease, nodes, node_lost: isLost, waiting}) => (
        <li key={lease}>
          {name}{" "}
          {isLost ? (
            <span class="warn">has lost its node</span>
          ) : (
            <span class="muted">
              {waiting && "waits "}on {nodes.join(", ")}
            </span>
          )}
        </li>
      ))}
      {sessions.length > SESSIONS_SHOWN_MAX && <li class="muted">and {sessions.length - SESSIONS_SHOWN_MAX} more</li>}
    </ul>
  );
}

function OpenOrders({of: {name, open_orders: open}}: {of: StrategyKey}): VNode {
  return <a href={linkTo("orders", {key: name})}>{count(open)}</a>;
}

function leaseText({lease_ms: longest, lease_in_use_ms: inUse}: StrategyKey): string {
  return inUse ? span(inUse) : longest === 0 ? "off" : `up to ${span(longest)}`;
}

interface KeyProps {
  of: StrategyKey;
  program?: Program;
  halts: Halt[];
  isCutOff: boolean;
}

function KeyCard({of: key, program, halts, isCutOff}: KeyProps): VNode {
  const scope = `key:${key.name}`;
  const around = haltsAround(key, halts).slice(0, 3);
  return (
    <section class="card strategy" aria-label={`Key ${key.name}`}>
      <header>
        <h2>Key {key.name}</h2>
        {isCutOff ? <State of="unknown" /> : <State of={key.state} tone={KEY_TONES[key.state]} />}
        <span class="muted">
          {key.may_trade ? around.map(haltSentence).join(" · ") : "It may not trade, and sees the orders of all keys."}
        </span>
        <div class="buttons">
          <ResumeButton scope={scope} halts={halts} />
          {key.may_trade && <HaltButton scope={scope} halts={halts} />}
          <ActionButton label="Revoke" action={revokeKey(key.name)} />
        </div>
      </header>
      {key.may_trade && (
        <>
          <Facts
            of={[
              ["Pools", key.pools.join(", ") || "all"],
              ["Open orders", <OpenOrders of={key} />],
              ["Lease", leaseText(key)],
              ["Sessions", <Sessions sessions={key.sessions} />],
            ]}
          />
          {program && <ProgramHosts program={program} />}
          <LimitsAndUse scope={scope} of={key} />
        </>
      )}
    </section>
  );
}

/** A connection outside the pools is listed too, if it has limits or a halt. */
function PoolCard({of: pool, halts, isPool}: {of: Limited; halts: Halt[]; isPool: boolean}): VNode {
  const scope = `pool:${pool.name}`;
  const title = `${isPool ? "Pool" : "Connection"} ${pool.name}`;
  const halt = haltOfPool(pool.name, halts);
  return (
    <section class="card strategy" aria-label={title}>
      <header>
        <h2>{title}</h2>
        {halt && <State of={haltWord(halt)} tone="bad" />}
        <span class="muted">All its orders count, with a key or without.</span>
        <div class="buttons">
          <ResumeButton scope={scope} halts={halts} />
          <HaltButton scope={scope} halts={halts} />
        </div>
      </header>
      <LimitsAndUse scope={scope} of={pool} />
    </section>
  );
}

function NoKeys(): VNode {
  return (
    <section class="card">
      <header>
        <h2>No strategy has a key</h2>
      </header>
      <p>
        A strategy logs in with a key, which holds its orders to limits and can be halted on its own. This makes one,
        and shows its secret and where to connect:
      </p>
      <pre class="command">cafctl key create my-strategy --max-amount 100 --max-position 1000</pre>
    </section>
  );
}

function Keys({keys, halts, isCutOff}: {keys: StrategyKey[]; halts: Halt[]; isCutOff: boolean}): VNode {
  const programs = useView<Program>(keys.some(({exclusive}) => exclusive) ? {view: "programs"} : undefined);
  const wanted = parameter("key").toLowerCase();
  const matching = keys.filter(({name}) => name.includes(wanted));
  const valid = matching.filter(({revoked}) => !revoked).sort((a, b) => Number(b.may_trade) - Number(a.may_trade));
  const revoked = matching.filter((key) => key.revoked);
  return (
    <>
      {(wanted || keys.length > KEYS_WITHOUT_SEARCH_MAX) && (
        <div class="card filters key-search">
          <Search name="key" label="Key contains" />
          {wanted && (
            <a class="button" href={linkTo("strategies")}>
              All keys
            </a>
          )}
        </div>
      )}
      {wanted ? matching.length === 0 && <p class="card empty">No key matches.</p> : valid.length === 0 && <NoKeys />}
      <Problems sources={[programs]} />
      {valid.slice(0, KEYS_SHOWN_MAX).map((key) => (
        <KeyCard
          key={key.name}
          of={key}
          program={programs.rows.find(({name}) => name === key.name)}
          halts={halts}
          isCutOff={isCutOff}
        />
      ))}
      {valid.length > KEYS_SHOWN_MAX && (
        <Problem text={`The first ${KEYS_SHOWN_MAX} of ${valid.length} keys are shown. Search for the others.`} />
      )}
      {revoked.length > 0 && (
        <section class="card" aria-label="Revoked keys">
          <header>
            <h2>Revoked keys</h2>
          </header>
          <DataTable
            label="What revoked keys have left"
            rows={revoked}
            rowKey={({name}) => name}
            empty=""
            columns={[
              {name: "Key", cell: ({name}) => name},
              {name: "Open orders", cell: (key) => <OpenOrders of={key} />},
              {name: "Positions", kind: "text", cell: positionsText},
            ]}
          />
        </section>
      )}
    </>
  );
}

function positionsText({usage}: StrategyKey): string {
  const held = usage.filter(({position}) => position !== "0");
  return held.map(({position, instrument}) => `${position} ${instrument}`).join(", ") || "none";
}

export function StrategiesPage({dashboard: {cluster, pools}}: {dashboard: Dashboard}): VNode {
  const view = useStrategies();
  const {head, halts} = view;
  if (!head) return view.error ? <Problems sources={[view]} /> : <p class="card empty">Loading…</p>;
  const isCutOff = !cluster.master || pools.some(({state}) => state === "unknown");
  return (
    <>
      {isCutOff && (
        <Problem text="This node reaches no master: keys, halts and use are shown as they were last known." />
      )}
      {halts.length > 0 && <Halts halts={halts} />}
      <Keys keys={head.keys} halts={halts} isCutOff={isCutOff} />
      {head.pools.map((pool) => (
        <PoolCard key={pool.name} of={pool} halts={halts} isPool={pools.some(({name}) => name === pool.name)} />
      ))}
    </>
  );
}
