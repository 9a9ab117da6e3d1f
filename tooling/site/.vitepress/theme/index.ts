import type { Theme } from "vitepress";
import DefaultTheme, { VPHomeFeatures, VPHomeHero } from "vitepress/theme";
import { h } from "vue";
import "./style.css";

const theme: Theme = {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    // The stock home layout has no main landmark, which screen readers use to skip the menu.
    app.component("home", () => h("main", { class: "VPHome" }, [h(VPHomeHero), h(VPHomeFeatures)]));
  },
};

export default theme;
