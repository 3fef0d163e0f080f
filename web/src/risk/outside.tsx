// What is held outside the pools, and is therefore in none of their figures.
import type {VNode} from "preact";
import {ActionButton} from "../actions/dialog";
import {flatten} from "../actions/trading";
import type {Accounts, OutsidePosition} from "../api/types";
import {signed} from "../format";
import {DataTable} from "../parts/data_table";
import {ALL} from "../strategies/rules";

export function outsidePositions({accounts}: Accounts): (OutsidePosition & {account: string})[] {
  return accounts.flatMap(({name, outside}) => outside.map((row) => ({...row, account: name})));
}

export function OutsidePositions({accounts}: {accounts: Accounts}): VNode | null {
  const rows = outsidePositions(accounts);
  if (rows.length === 0) return null;
  return (
    <section class="card" aria-label="Outside the pools">
      <header>
        <h2>Outside the pools</h2>
        <span class="muted">not part of the exposure or the profit</span>
        <div class="buttons">
          <ActionButton label="Flatten the accounts" action={{...flatten(ALL), initial: {account: true}}} />
        </div>
      </header>
      <DataTable
        label="Positions outside the pools"
        rows={rows}
        rowKey={({account, instrument}) => `${account}/${instrument}`}
        empty=""
        columns={[
          {name: "Account", cell: ({account}) => account},
          {name: "Instrument", cell: ({instrument}) => instrument},
          {name: "Size", kind: "number", cell: ({size}) => signed(size)},
        ]}
      />
    </section>
  );
}
