import type {VNode} from "preact";
import {stream} from "../api/stream";
import type {Program, ProgramHost} from "../api/types";
import {time} from "../format";
import {State, type Tone} from "../parts/badges";
import {DataTable, Problem} from "../parts/data_table";
import {linkTo} from "../route";

const TONES: Partial<Record<ProgramHost["state"], Tone>> = {holding: "good", waiting: "quiet"};

/** The copies of a key's program, as `cafctl program ls` has them. */
export function ProgramHosts({program: {name, hosts, failure}}: {program: Program}): VNode {
  return (
    <>
      {failure && <Problem text={failure} />}
      <DataTable
        label={`Copies of ${name}`}
        rows={hosts}
        rowKey={({node}) => node}
        empty=""
        columns={[
          {
            name: "Program on",
            cell: ({node}) => <a href={linkTo("tree", {node, select: `services/programs/${name}`})}>{node}</a>,
          },
          {name: "Copy", cell: ({state}) => <State of={state} tone={TONES[state]} />},
          {name: "Version", kind: "code", cell: ({version}) => version},
          {
            name: "Last exit, UTC",
            kind: "text",
            cell: ({last_exit: exit}) => exit && `${time(exit.at_ms, stream.now, "s")} ${exit.how}`,
          },
        ]}
      />
    </>
  );
}
