import { describeLessons } from "./lessons.ts";

describeLessons("WebKit");
