package io.quorate.browser.report;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The files that all pages share, and the encoding of their data. All files come from the class path. */
public final class Assets {
    private static final JsonSerializer<Double> NUMBERS =
            (number, type, context) -> Double.isFinite(number) ? new JsonPrimitive(number) : JsonNull.INSTANCE;
    private static final Gson GSON = new GsonBuilder()
            .serializeNulls()
            .registerTypeAdapter(Double.class, NUMBERS)
            .create();

    private Assets() {}

    /** Returns uPlot with its licence, and the function {@code drawChart}. */
    public static String script() {
        return "/*\n" + uPlot("LICENSE") + "*/\n" + uPlot("dist/uPlot.iife.min.js") + file("charts.js");
    }

    /** Returns the colours, the type, and the style of tables and charts. */
    public static String style() {
        return uPlot("dist/uPlot.min.css") + file("charts.css");
    }

    /** Returns a file of this module. */
    public static String file(String name) {
        return read("/io/quorate/browser/" + name);
    }

    /** Returns one line of JSON that may stand in a script element. Numbers that are not finite become null. */
    public static String json(Object value) {
        return GSON.toJson(value);
    }

    private static String uPlot(String name) {
        String version =
                read("/META-INF/maven/org.webjars.npm/uplot/pom.properties").replaceAll("(?s).*version=(\\S+).*", "$1");
        return read("/META-INF/resources/webjars/uplot/" + version + "/" + name);
    }

    private static String read(String resource) {
        try (InputStream in = Assets.class.getResourceAsStream(resource)) {
            Objects.requireNonNull(in, () -> resource + " is not on the class path");
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
