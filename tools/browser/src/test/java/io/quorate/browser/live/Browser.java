package io.quorate.browser.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** A Chromium without a window. It comes from the PATH, so Selenium downloads nothing. */
final class Browser implements AutoCloseable {
    private static final String MISSING = "the tests of the page need chromium and chromedriver on the PATH";

    private final ChromeDriver driver;

    /** Starts the browser. Skips the tests if there is none, unless {@code -Dbrowser.required=true} is set. */
    Browser() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(program("chromium"))
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--disable-component-update",
                        "--hide-scrollbars")
                .addArguments("--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // Chromium does not start as root otherwise.
        }
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(program("chromedriver"))
                        .build(),
                options);
    }

    private static File program(String name) {
        Optional<File> found = Splitter.on(File.pathSeparator)
                .splitToStream(System.getenv("PATH"))
                .map(directory -> new File(directory, name))
                .filter(File::canExecute)
                .findFirst();
        if (found.isEmpty() && !Boolean.getBoolean("browser.required")) {
            System.out.println("Skipped: " + MISSING);
            assumeTrue(false, MISSING);
        }
        return found.orElseThrow(() -> new AssertionError(MISSING));
    }

    void window(int width, int height, String colours) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colours))));
    }

    void open(String address) {
        driver.get(address);
    }

    String address() {
        return driver.getCurrentUrl();
    }

    WebElement find(String selector) {
        until(() -> assertThat(driver.findElements(By.cssSelector(selector)))
                .as(selector)
                .isNotEmpty());
        return driver.findElement(By.cssSelector(selector));
    }

    void click(String selector) {
        find(selector).click();
    }

    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    Object evaluate(String expression) {
        return driver.executeScript("return " + expression);
    }

    /** Returns the texts of all matching elements, separated by "|". */
    String texts(String selector) {
        return (String)
                evaluate("[...document.querySelectorAll('" + selector + "')].map(one => one.textContent).join('|')");
    }

    /** Waits until {@link #texts} matches a regular expression. */
    void shows(String selector, String expected) {
        until(() -> assertThat(texts(selector)).as(selector).matches(expected));
    }

    void until(Runnable assertion) {
        await().pollInSameThread().atMost(Duration.ofMinutes(1)).untilAsserted(assertion::run);
    }

    /** Returns the warnings and errors in the console since the last call. */
    List<LogEntry> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll();
    }

    byte[] screenshot() {
        return driver.getScreenshotAs(OutputType.BYTES);
    }

    @Override
    public void close() {
        driver.quit();
    }
}
