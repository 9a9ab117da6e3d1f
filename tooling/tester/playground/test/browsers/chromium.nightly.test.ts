import { describeLessons } from "./lessons.ts";

describeLessons("Chromium");
