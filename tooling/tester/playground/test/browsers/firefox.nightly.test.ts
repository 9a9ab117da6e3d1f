import { describeLessons } from "./lessons.ts";

describeLessons("Firefox");
