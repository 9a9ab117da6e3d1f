/**
 * Shows the longest sequence of operations that the model accepts. Each row is a fault, or an operation with
 * its result and resulting state. Also shows the operation that cannot be placed, and the results that the
 * model would have allowed.
 */
import {
  abbreviateMiddle,
  abbreviateToDifference,
  formatTime,
  type Linearization,
  type OperationRow,
} from "@gossip-glomers/diagnostics";
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import { LaneDrawing } from "./lanes.tsx";
import {
  expandGap,
  type Gap,
  isOperation,
  type Lanes,
  LINE_HEIGHT_PX,
  type Line,
  layOutLanes,
  listLines,
  selectInitialRows,
} from "./layout.ts";

/** Longer text is abbreviated. Selecting the row shows it in full. */
const MAX_CELL_CHARS = 34;
const MAX_CALL_CHARS = 44;
const MAX_COMPARED_CHARS = 60;
/** Narrower lanes have no room for the number of their process. */
const MIN_LABELLED_LANE_PX = 18;

export function LinearizationView({ linearization }: { readonly linearization: Linearization }): JSX.Element {
  const { key, isLongest, omittedCount, startState, rows } = linearization;
  const [shown, setShown] = useState(() => selectInitialRows(rows));
  const [hovered, setHovered] = useState<OperationRow | null>(null);
  const [selected, setSelected] = useState<OperationRow | null>(null);
  const lines = useMemo(() => listLines(rows, shown), [rows, shown]);
  const lanes = useMemo(() => layOutLanes(lines), [lines]);
  // Show nodes and times only for a run. In a history file, the times may just be line numbers.
  const hasNodes = rows.some((row) => isOperation(row) && row.node !== null);
  const blocked = rows.filter(isOperation).find(({ kind }) => kind === "blocked");
  const witnessCount = rows.filter((row) => isOperation(row) && row.isWitness).length;
  const expand = (gap: Gap): void => setShown(new Set([...shown, ...expandGap(gap)]));
  return (
    <div class="linearization" style={{ "--line": `${LINE_HEIGHT_PX}px` }}>
      <h2>
        {isLongest ? "The longest order that the model accepts" : "The longest order that the search found"}
        {key !== null && `, for key ${abbreviateMiddle(key, MAX_CELL_CHARS)}`}
      </h2>
      <div class="tables">
        <div class="order-table">
          <div class="drawing">
            <LaneDrawing lanes={lanes} height={lines.length * LINE_HEIGHT_PX} active={hovered ?? selected} />
          </div>
          <table onPointerLeave={() => setHovered(null)}>
            <thead>
              <tr>
                <LaneHeading lanes={lanes} />
                <th>{hasNodes ? "began" : "index"}</th>
                <th>{hasNodes ? "node" : "process"}</th>
                <th>operation</th>
                <th>result</th>
                <th>resulting state</th>
              </tr>
            </thead>
            <tbody>
              <tr class="start">
                <td colSpan={3} />
                <td colSpan={2}>{omittedCount === 0 ? "start" : `after ${omittedCount} operations`}</td>
                <td class="value">{abbreviateMiddle(startState, MAX_CELL_CHARS)}</td>
              </tr>
              {lines.map((line, number) => (
                <TableLine
                  key={isOperation(line) ? line.invocation : `line ${number}`}
                  line={line}
                  hasNodes={hasNodes}
                  isSelected={line === selected}
                  onHover={setHovered}
                  onSelect={(row) => setSelected(row === selected ? null : row)}
                  onExpand={expand}
                />
              ))}
            </tbody>
          </table>
        </div>
        {blocked !== undefined && <Alternatives blocked={blocked} linearization={linearization} />}
      </div>
      <p class="legend">
        A bar runs from a request to its reply, and a dot marks where the operation takes effect. A dotted
        line is a request with no reply.{witnessCount > 1 && " The operations in bold contradict each other."}
      </p>
      <div aria-live="polite">{selected !== null && <RowDetails row={selected} />}</div>
    </div>
  );
}

function LaneHeading({ lanes: { processes, laneWidth } }: { readonly lanes: Lanes }): JSX.Element {
  return (
    <th class="lanes" style={{ minWidth: `${processes.length * laneWidth}px` }} aria-label="clients">
      {laneWidth < MIN_LABELLED_LANE_PX
        ? `${processes.length} clients`
        : processes.map((process) => (
            <span key={process} title={`process ${process}`} style={{ width: `${laneWidth}px` }}>
              {process}
            </span>
          ))}
    </th>
  );
}

interface LineProps {
  readonly line: Line;
  readonly hasNodes: boolean;
  readonly isSelected: boolean;
  readonly onHover: (row: OperationRow | null) => void;
  readonly onSelect: (row: OperationRow) => void;
  readonly onExpand: (gap: Gap) => void;
}

function TableLine({ line, hasNodes, isSelected, onHover, onSelect, onExpand }: LineProps): JSX.Element {
  if (line.kind === "gap") {
    return (
      <tr class="gap">
        <td colSpan={3} />
        <td colSpan={3}>
          <button type="button" class="link" onClick={() => onExpand(line)}>
            {line.rows.length} more
          </button>
        </td>
      </tr>
    );
  }
  if (line.kind === "fault") {
    return (
      <tr class={line.role === "killed" || line.role === "cut" ? "fault bad" : "fault"}>
        <td />
        <td>{hasNodes ? formatTime(line.at) : Math.floor(line.position)}</td>
        <td />
        <td colSpan={3}>{line.sentence}</td>
      </tr>
    );
  }
  return (
    <tr class={`${line.kind}${line.isWitness ? " witness" : ""}`} onPointerEnter={() => onHover(line)}>
      <td />
      <td>{hasNodes ? formatTime(line.at) : line.invocation}</td>
      <td>{hasNodes ? line.node : line.process}</td>
      <td class="value">
        <button type="button" aria-pressed={isSelected} onClick={() => onSelect(line)}>
          {abbreviateMiddle(line.call, MAX_CALL_CHARS)}
        </button>
      </td>
      <td class="value">{abbreviateMiddle(line.result, MAX_CELL_CHARS)}</td>
      <StateCell row={line} />
    </tr>
  );
}

function StateCell({ row }: { readonly row: OperationRow }): JSX.Element {
  if (row.state !== null) {
    return (
      <td class={row.hasChangedState ? "value" : "value unchanged"}>
        {abbreviateMiddle(row.state, MAX_CELL_CHARS)}
      </td>
    );
  }
  if (row.kind === "blocked") return <td>cannot be placed</td>;
  return <td>{row.completion === null ? "left out of this order" : "still in progress"}</td>;
}

function RowDetails({ row }: { readonly row: OperationRow }): JSX.Element {
  const lines = [
    `operation ${row.invocation} of process ${row.process}: ${row.call}`,
    `result: ${row.result}`,
  ];
  if (row.state !== null) lines.push(`resulting state: ${row.state}`);
  return <pre>{lines.join("\n")}</pre>;
}

interface AlternativesProps {
  readonly blocked: OperationRow;
  readonly linearization: Linearization;
}

/** Compares the blocked operation's result with what the model allows in each possible state. */
function Alternatives({ blocked, linearization }: AlternativesProps): JSX.Element {
  const { states, hasMoreStates, blockedResult } = linearization;
  const results = [blockedResult, ...states.flatMap(({ allowed }) => allowed)];
  const abbreviateResult = abbreviateToDifference(results, MAX_COMPARED_CHARS);
  const abbreviateState = abbreviateToDifference(
    states.map(({ state }) => state),
    MAX_COMPARED_CHARS,
  );
  return (
    <div class="order-table">
      <table>
        <thead>
          <tr>
            <th>{hasMoreStates ? "some possible states" : "possible states"}</th>
            <th>expected result of {abbreviateMiddle(blocked.call, MAX_CELL_CHARS)}</th>
          </tr>
        </thead>
        <tbody>
          {states.map(({ state, allowed }, number) => (
            <tr key={number}>
              <td class="value" title={state}>
                {abbreviateState(state)}
              </td>
              <td class="value good" title={allowed.join(" or ")}>
                {allowed.length === 0 ? "not possible" : allowed.map(abbreviateResult).join(" or ")}
              </td>
            </tr>
          ))}
          <tr class="blocked">
            <td>actual result</td>
            <td class="value" title={blockedResult}>
              {abbreviateResult(blockedResult)}
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  );
}
