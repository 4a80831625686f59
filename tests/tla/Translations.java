// Runs the official translator on each file that is named in the input, with the flags before it.
// What it prints goes to a file beside it, whose name ends in `.log`.

import java.io.*;
import java.lang.reflect.*;

public class Translations {
    public static void main(String[] arguments) throws Exception {
        Method translate = Class.forName("pcal.trans").getMethod("runMe", String[].class);
        translate.setAccessible(true);
        util.ToolIO.setMode(util.ToolIO.TOOL); // otherwise it exits
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line; (line = lines.readLine()) != null; ) {
            String[] words = line.split("\t");
            try (PrintStream log = new PrintStream(words[words.length - 1] + ".log", "UTF-8")) {
                util.ToolIO.out = log;
                try {
                    translate.invoke(null, (Object) words);
                } catch (InvocationTargetException crash) {
                    log.println("crashed: " + crash.getCause());
                }
            }
        }
    }
}
