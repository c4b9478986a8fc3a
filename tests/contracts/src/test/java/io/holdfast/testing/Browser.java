// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import io.holdfast.server.node.Polling;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;

/** Headless Chromium that shows the console. Each query waits until the page satisfies it. */
final class Browser implements AutoCloseable {
    private static final File CHROMIUM = new File("/usr/bin/chromium");
    private static final File DRIVER = new File("/usr/bin/chromedriver");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ChromeDriver driver;

    Browser() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(CHROMIUM)
                .addArguments(
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        "--disable-gpu",
                        "--disable-component-update");
        options.setAcceptInsecureCerts(true);
        options.setCapability("goog:loggingPrefs", Map.of("browser", "ALL"));
        driver = new ChromeDriver(
                new ChromeDriverService.Builder().usingDriverExecutable(DRIVER).build(), options);
        show(1_280, 720, "light");
    }

    static boolean isInstalled() {
        return CHROMIUM.canExecute() && DRIVER.canExecute();
    }

    /** Sets the size of the page, and the colour scheme. */
    void show(int width, int height, String scheme) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    void load(URI console) {
        driver.get("about:blank");
        driver.get(console + "/");
    }

    /** Sends keys to the element that has the focus. */
    void type(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Focuses the first link or button with that text that the keyboard can reach, and presses Enter. */
    void choose(String text) throws InterruptedException {
        String script = """
                return [...document.querySelectorAll('a, button')]
                  .filter(each => each.textContent === arguments[0] && each.tabIndex >= 0)
                  .some(each => (each.focus(), document.activeElement === each))""";
        await("a link or button '" + text + "'", () -> Boolean.TRUE.equals(driver.executeScript(script, text)));
        type(Keys.ENTER);
    }

    /** Replaces the text of the field with that name, or selects an option. */
    void fill(String name, String text) throws InterruptedException {
        await("the field " + name, () -> !driver.findElements(By.name(name)).isEmpty());
        WebElement field = driver.findElement(By.name(name));
        if (!field.getTagName().equals("select")) {
            field.clear();
        }
        field.sendKeys(text);
    }

    /** Returns whether all columns are visible without scrolling sideways. */
    boolean fitsWindow() {
        return Boolean.TRUE.equals(
                evaluate(
                        "[...document.querySelectorAll('html, div.card')].every(each => each.scrollWidth <= each.clientWidth)"));
    }

    String text() {
        return evaluate("document.body.innerText").toString().replaceAll("\\s+", " ");
    }

    /** Waits until the visible text contains a match of the pattern. */
    void awaitText(String pattern) throws InterruptedException {
        await(pattern, () -> Pattern.compile(pattern).matcher(text()).find());
    }

    private void await(String what, BooleanSupplier holds) throws InterruptedException {
        if (!Polling.within(PATIENCE, holds::getAsBoolean)) {
            throw new AssertionError("the page lacks " + what + ": " + text() + "; errors: " + errors());
        }
    }

    Object evaluate(String expression) {
        return driver.executeScript("return " + expression);
    }

    /** Returns the errors of scripts and of the content security policy since the last call. */
    List<String> errors() {
        return driver.manage().logs().get("browser").getAll().stream()
                .map(LogEntry::getMessage)
                .filter(message -> !message.contains("Failed to load resource")) // each refusal of the API
                .toList();
    }

    /** Writes {@code target/console/<name>.png}. */
    void screenshot(String name) throws IOException {
        Files.write(
                Files.createDirectories(Path.of("target", "console")).resolve(name + ".png"),
                driver.getScreenshotAs(OutputType.BYTES));
    }

    @Override
    public void close() {
        driver.quit();
    }
}
