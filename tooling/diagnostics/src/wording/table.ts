/** The one table from ids to English, assembled from the files of each folder. */

import { CAUSE_WORDING } from "../causes/wording.ts";
import { CONCURRENCY_WORDING } from "../concurrency/wording.ts";
import { COUNTER_WORDING } from "../counter/wording.ts";
import { ECHO_WORDING } from "../echo/wording.ts";
import { EXCEPTION_WORDING } from "../exceptions/wording.ts";
import { EXPERIMENT_WORDING } from "../experiments/wording.ts";
import { FINAL_PHASE_WORDING } from "../final-phase/wording.ts";
import { FINDING_WORDING } from "../finding/wording.ts";
import { KAFKA_WORDING } from "../kafka/wording.ts";
import { REGISTER_WORDING } from "../linearizability/wording.ts";
import { MODEL_WORDING } from "../model/wording.ts";
import { FAULT_WORDING } from "../node-faults/wording.ts";
import { PERFORMANCE_WORDING } from "../performance/wording.ts";
import { QUEUE_WORDING } from "../queue/wording.ts";
import { REPLY_WORDING } from "../replies/wording.ts";
import { RESULT_WORDING } from "../results/wording.ts";
import { SET_WORDING } from "../set-full/wording.ts";
import { STATS_WORDING } from "../stats/wording.ts";
import { MACHINE_FAULT_WORDING } from "../steps/machine-fault-wording.ts";
import { STEP_WORDING } from "../steps/wording.ts";
import { STORED_RUN_WORDING } from "../stored/wording.ts";
import { TRANSACTION_WORDING } from "../transactions/wording.ts";
import { TRIAGE_WORDING } from "../triage/wording.ts";
import { ID_WORDING } from "../unique-ids/wording.ts";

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
  ...STATS_WORDING,
  ...STORED_RUN_WORDING,
  ...TRANSACTION_WORDING,
  ...ID_WORDING,
};
