/** Maps every phrase id to its English wording, by merging the tables in `phrases/`. */

import { CAUSE_WORDING } from "./phrases/causes.ts";
import { CONCURRENCY_WORDING } from "./phrases/concurrency.ts";
import { COUNTER_WORDING } from "./phrases/counter.ts";
import { ECHO_WORDING } from "./phrases/echo.ts";
import { EXCEPTION_WORDING } from "./phrases/exceptions.ts";
import { EXPERIMENT_WORDING } from "./phrases/experiments.ts";
import { FINAL_PHASE_WORDING } from "./phrases/final-phase.ts";
import { FINDING_WORDING } from "./phrases/finding.ts";
import { KAFKA_WORDING } from "./phrases/kafka.ts";
import { REGISTER_WORDING } from "./phrases/linearizability.ts";
import { MACHINE_FAULT_WORDING } from "./phrases/machine-faults.ts";
import { MODEL_WORDING } from "./phrases/model.ts";
import { FAULT_WORDING } from "./phrases/node-faults.ts";
import { PERFORMANCE_WORDING } from "./phrases/performance.ts";
import { QUEUE_WORDING } from "./phrases/queue.ts";
import { REPLY_WORDING } from "./phrases/replies.ts";
import { RESULT_WORDING } from "./phrases/results.ts";
import { SCRIPT_WORDING } from "./phrases/script.ts";
import { SET_WORDING } from "./phrases/set-full.ts";
import { STATS_WORDING } from "./phrases/stats.ts";
import { STEP_WORDING } from "./phrases/steps.ts";
import { STORED_RUN_WORDING } from "./phrases/stored.ts";
import { TRANSACTION_WORDING } from "./phrases/transactions.ts";
import { TRIAGE_WORDING } from "./phrases/triage.ts";
import { ID_WORDING } from "./phrases/unique-ids.ts";

export type Wording = typeof REPLY_WORDING &
  typeof CAUSE_WORDING &
  typeof COUNTER_WORDING &
  typeof ECHO_WORDING &
  typeof EXCEPTION_WORDING &
  typeof FINAL_PHASE_WORDING &
  typeof FINDING_WORDING &
  typeof STEP_WORDING &
  typeof MACHINE_FAULT_WORDING &
  typeof KAFKA_WORDING &
  typeof REGISTER_WORDING &
  typeof MODEL_WORDING &
  typeof FAULT_WORDING &
  typeof CONCURRENCY_WORDING &
  typeof PERFORMANCE_WORDING &
  typeof TRIAGE_WORDING &
  typeof EXPERIMENT_WORDING &
  typeof RESULT_WORDING &
  typeof SET_WORDING &
  typeof QUEUE_WORDING &
  typeof SCRIPT_WORDING &
  typeof STATS_WORDING &
  typeof STORED_RUN_WORDING &
  typeof TRANSACTION_WORDING &
  typeof ID_WORDING;

export const WORDING: Wording = {
  ...REPLY_WORDING,
  ...CAUSE_WORDING,
  ...COUNTER_WORDING,
  ...ECHO_WORDING,
  ...EXCEPTION_WORDING,
  ...FINAL_PHASE_WORDING,
  ...FINDING_WORDING,
  ...STEP_WORDING,
  ...MACHINE_FAULT_WORDING,
  ...KAFKA_WORDING,
  ...REGISTER_WORDING,
  ...MODEL_WORDING,
  ...FAULT_WORDING,
  ...CONCURRENCY_WORDING,
  ...PERFORMANCE_WORDING,
  ...TRIAGE_WORDING,
  ...EXPERIMENT_WORDING,
  ...RESULT_WORDING,
  ...SET_WORDING,
  ...QUEUE_WORDING,
  ...SCRIPT_WORDING,
  ...STATS_WORDING,
  ...STORED_RUN_WORDING,
  ...TRANSACTION_WORDING,
  ...ID_WORDING,
};
