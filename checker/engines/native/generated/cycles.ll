; made from bbc4cc786ac026b7c0c00e6dd170e08c82a9a273ad05d3a0cdf74af5758dd53b
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr %0) nounwind {
  %2 = icmp eq ptr %0, null
  br i1 %2, label %3, label %4
3:
  ret void
4:
  %5 = atomicrmw add ptr %0, i64 1 monotonic, align 8
  br label %3
}
define internal fastcc void @1(ptr %0) nounwind {
  %2 = icmp eq ptr %0, null
  br i1 %2, label %3, label %4
3:
  ret void
4:
  fence release
  %5 = atomicrmw sub ptr %0, i64 1 monotonic, align 8
  %6 = icmp eq i64 %5, 1
  br i1 %6, label %7, label %3
7:
  fence acquire
  br label %3
}
define i64 @components(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, i64 %11, ptr readonly %12, i64 %13, ptr %14, i64 %15, ptr %16, i64 %17, ptr %18, i64 %19, ptr writeonly %20, i64 %21, ptr %22, i64 %23, ptr %24, i64 %25, ptr %26, i64 %27) nounwind {
  %29 = trunc i64 %11 to i32
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %30 = icmp sgt i64 %13, 0
  br i1 %30, label %307, label %294
31:
  store i64 0, ptr %20, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %32 = icmp eq i64 %8, 0
  %33 = icmp eq i64 %8, 1
  %34 = icmp eq i64 %5, 0
  br label %319
35:
  br i1 %32, label %349, label %337
36:
  %37 = phi i64 [ %297, %295 ], [ %358, %357 ]
  %38 = phi i64 [ %298, %295 ], [ %359, %357 ]
  %39 = phi i64 [ %296, %295 ], [ %362, %357 ]
  %40 = add nsw i64 %37, -1
  %41 = icmp slt i64 %37, 1
  %42 = select i1 %41, i64 %23, i64 0
  %43 = getelementptr i32, ptr %22, i64 %40
  %44 = getelementptr i32, ptr %43, i64 %42
  %45 = load i32, ptr %44, align 4
  %46 = sext i32 %45 to i64
  %47 = select i1 %41, i64 %27, i64 0
  %48 = getelementptr i64, ptr %26, i64 %40
  %49 = getelementptr i64, ptr %48, i64 %47
  %50 = load i64, ptr %49, align 8
  br i1 %33, label %52, label %51
51:
  br i1 %32, label %58, label %364
52:
  %53 = phi i64 [ 0, %36 ], [ %374, %364 ]
  %54 = phi i64 [ %46, %36 ], [ %372, %364 ]
  %55 = freeze i64 %54
  %56 = icmp slt i64 %55, -1
  %57 = select i1 %56, i64 %1, i64 0
  br label %58
58:
  %59 = phi i64 [ 0, %51 ], [ %55, %52 ]
  %60 = phi i64 [ 0, %51 ], [ %53, %52 ]
  %61 = phi i64 [ 0, %51 ], [ %57, %52 ]
  %62 = getelementptr i64, ptr %0, i64 %59
  %63 = getelementptr i8, ptr %62, i64 8
  %64 = getelementptr i64, ptr %63, i64 %61
  %65 = load i64, ptr %64, align 8
  %66 = icmp slt i64 %50, %65
  br i1 %66, label %67, label %125
67:
  %68 = getelementptr i32, ptr %6, i64 %60
  %69 = getelementptr i32, ptr %14, i64 %46
  %70 = icmp slt i64 %60, 0
  %71 = select i1 %70, i64 %8, i64 0
  %72 = getelementptr i32, ptr %68, i64 %71
  %73 = icmp slt i32 %45, 0
  %74 = select i1 %73, i64 %15, i64 0
  %75 = getelementptr i32, ptr %69, i64 %74
  br label %76
76:
  %77 = phi i64 [ %122, %121 ], [ %50, %67 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %78 = icmp slt i64 %77, 0
  %79 = select i1 %78, i64 %3, i64 0
  %80 = getelementptr i32, ptr %2, i64 %77
  %81 = getelementptr i32, ptr %80, i64 %79
  %82 = load i32, ptr %81, align 4
  %83 = sext i32 %82 to i64
  %84 = icmp slt i32 %82, 0
  %85 = select i1 %33, i1 true, i1 %84
  br i1 %85, label %86, label %87
86:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %375
87:
  %88 = mul nsw i64 %8, %83
  %89 = select i1 %78, i64 %5, i64 0
  %90 = getelementptr i32, ptr %4, i64 %77
  %91 = getelementptr i32, ptr %90, i64 %89
  %92 = load i32, ptr %91, align 4
  tail call fastcc void @1(ptr null)
  %93 = sext i32 %92 to i64
  %94 = icmp slt i32 %92, 0
  %95 = select i1 %94, i64 %7, i64 0
  %96 = add i64 %95, %93
  %97 = mul i64 %96, %8
  %98 = getelementptr i32, ptr %72, i64 %97
  %99 = load i32, ptr %98, align 4
  tail call fastcc void @1(ptr null)
  %100 = sext i32 %99 to i64
  %101 = add nsw i64 %88, %100
  br label %375
102:
  %103 = getelementptr i32, ptr %9, i64 %376
  %104 = load i32, ptr %103, align 4
  %105 = icmp eq i32 %104, %29
  br i1 %105, label %106, label %121
106:
  %107 = getelementptr i32, ptr %14, i64 %376
  %108 = load i32, ptr %107, align 4
  %109 = icmp eq i32 %108, 0
  br i1 %109, label %110, label %117
110:
  %111 = getelementptr i32, ptr %14, i64 %376
  %112 = icmp sgt i64 %37, 0
  %113 = select i1 %112, i64 0, i64 %27
  %114 = getelementptr i64, ptr %26, i64 %37
  %115 = getelementptr i8, ptr %114, i64 -8
  %116 = getelementptr i64, ptr %115, i64 %113
  store i64 %77, ptr %116, align 8
  br i1 %32, label %390, label %378
117:
  %118 = load i32, ptr %75, align 4
  %119 = icmp slt i32 %108, %118
  br i1 %119, label %120, label %121
120:
  store i32 %108, ptr %75, align 4
  br label %121
121:
  %122 = add nsw i64 %77, 1
  %123 = load i64, ptr %64, align 8
  %124 = icmp slt i64 %122, %123
  br i1 %124, label %76, label %125
125:
  %126 = icmp slt i32 %45, 0
  %127 = select i1 %126, i64 %15, i64 0
  %128 = getelementptr i32, ptr %14, i64 %127
  %129 = getelementptr i32, ptr %128, i64 %46
  %130 = load i32, ptr %129, align 4
  %131 = icmp sgt i64 %37, 0
  %132 = select i1 %131, i64 0, i64 %25
  %133 = getelementptr i32, ptr %24, i64 %40
  %134 = getelementptr i32, ptr %133, i64 %132
  %135 = load i32, ptr %134, align 4
  %136 = icmp eq i32 %130, %135
  br i1 %136, label %143, label %137
137:
  %138 = icmp slt i64 %38, 0
  %139 = select i1 %138, i64 %17, i64 0
  %140 = getelementptr i32, ptr %16, i64 %38
  %141 = getelementptr i32, ptr %140, i64 %139
  store i32 %45, ptr %141, align 4
  %142 = add nsw i64 %38, 1
  br label %295
143:
  %144 = icmp slt i64 %361, 0
  %145 = select i1 %144, i64 %19, i64 0
  %146 = getelementptr i32, ptr %18, i64 %361
  %147 = getelementptr i32, ptr %146, i64 %145
  store i32 %45, ptr %147, align 4
  %148 = add nsw i64 %361, 1
  %149 = icmp eq i64 %38, 0
  br i1 %149, label %193, label %150
150:
  %151 = icmp sgt i64 %38, 0
  %152 = select i1 %151, i64 0, i64 %17
  %153 = getelementptr i32, ptr %16, i64 %38
  %154 = getelementptr i8, ptr %153, i64 -4
  %155 = getelementptr i32, ptr %154, i64 %152
  %156 = load i32, ptr %155, align 4
  %157 = sext i32 %156 to i64
  %158 = icmp slt i32 %156, 0
  %159 = select i1 %158, i64 %15, i64 0
  %160 = getelementptr i32, ptr %14, i64 %159
  %161 = getelementptr i32, ptr %160, i64 %157
  %162 = load i32, ptr %161, align 4
  %163 = icmp sgt i32 %130, %162
  br i1 %163, label %193, label %164
164:
  %165 = phi i64 [ %167, %179 ], [ %38, %150 ]
  %166 = phi i64 [ %177, %179 ], [ %148, %150 ]
  %167 = add nsw i64 %165, -1
  %168 = icmp sgt i64 %165, 0
  %169 = select i1 %168, i64 0, i64 %17
  %170 = getelementptr i32, ptr %16, i64 %167
  %171 = getelementptr i32, ptr %170, i64 %169
  %172 = load i32, ptr %171, align 4
  %173 = icmp slt i64 %166, 0
  %174 = select i1 %173, i64 %19, i64 0
  %175 = getelementptr i32, ptr %18, i64 %166
  %176 = getelementptr i32, ptr %175, i64 %174
  store i32 %172, ptr %176, align 4
  %177 = add nsw i64 %166, 1
  %178 = icmp eq i64 %167, 0
  br i1 %178, label %193, label %179
179:
  %180 = icmp slt i64 %165, 2
  %181 = select i1 %180, i64 %17, i64 0
  %182 = getelementptr i32, ptr %16, i64 %165
  %183 = getelementptr i8, ptr %182, i64 -8
  %184 = getelementptr i32, ptr %183, i64 %181
  %185 = load i32, ptr %184, align 4
  %186 = sext i32 %185 to i64
  %187 = icmp slt i32 %185, 0
  %188 = select i1 %187, i64 %15, i64 0
  %189 = getelementptr i32, ptr %14, i64 %188
  %190 = getelementptr i32, ptr %189, i64 %186
  %191 = load i32, ptr %190, align 4
  %192 = icmp sgt i32 %130, %191
  br i1 %192, label %193, label %164
193:
  %194 = phi i64 [ %38, %150 ], [ 0, %143 ], [ %167, %179 ], [ 0, %164 ]
  %195 = phi i64 [ %148, %150 ], [ %148, %143 ], [ %177, %164 ], [ %177, %179 ]
  %196 = sub i64 %195, %361
  %197 = icmp slt i64 %196, 1
  br i1 %197, label %198, label %201
198:
  %199 = sub nsw i64 %39, %196
  %200 = add nsw i64 %363, -1
  br label %279
201:
  %202 = trunc i64 %363 to i32
  br label %409
203:
  %204 = sub nsw i64 %39, %196
  %205 = add nsw i64 %363, -1
  %206 = icmp eq i64 %196, 1
  br i1 %206, label %207, label %279
207:
  br i1 %34, label %288, label %208
208:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %32, label %244, label %226
209:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %274
210:
  %211 = mul nsw i64 %8, %271
  %212 = select i1 %266, i64 %5, i64 0
  %213 = getelementptr i32, ptr %4, i64 %263
  %214 = getelementptr i32, ptr %213, i64 %212
  %215 = load i32, ptr %214, align 4
  tail call fastcc void @1(ptr null)
  %216 = sext i32 %215 to i64
  %217 = icmp slt i32 %215, 0
  %218 = select i1 %217, i64 %7, i64 0
  %219 = add i64 %218, %216
  %220 = mul i64 %219, %8
  %221 = getelementptr i32, ptr %259, i64 %220
  %222 = load i32, ptr %221, align 4
  tail call fastcc void @1(ptr null)
  %223 = sext i32 %222 to i64
  %224 = add nsw i64 %211, %223
  br label %274
225:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %277, label %279, label %288
226:
  %227 = sdiv i64 %46, %8
  %228 = srem i64 %46, %8
  %229 = xor i64 %228, %8
  %230 = icmp slt i64 %229, 0
  %231 = icmp ne i64 %228, 0
  %232 = and i1 %231, %230
  %233 = sext i1 %232 to i64
  %234 = add nsw i64 %227, %233
  %235 = freeze i64 %234
  %236 = select i1 %232, i64 %8, i64 0
  %237 = add i64 %236, %228
  %238 = icmp slt i64 %235, 0
  %239 = select i1 %238, i64 %1, i64 0
  %240 = getelementptr i64, ptr %0, i64 %235
  %241 = getelementptr i64, ptr %240, i64 %239
  %242 = icmp slt i64 %235, -1
  %243 = select i1 %242, i64 %1, i64 0
  br label %244
244:
  %245 = phi ptr [ %241, %226 ], [ %0, %208 ]
  %246 = phi ptr [ %240, %226 ], [ %0, %208 ]
  %247 = phi i64 [ %237, %226 ], [ 0, %208 ]
  %248 = phi i64 [ %243, %226 ], [ 0, %208 ]
  %249 = load i64, ptr %245, align 8
  %250 = getelementptr i8, ptr %246, i64 8
  %251 = getelementptr i64, ptr %250, i64 %248
  %252 = load i64, ptr %251, align 8
  tail call fastcc void @1(ptr null)
  %253 = sub i64 %252, %249
  %254 = icmp slt i64 %253, 1
  br i1 %254, label %287, label %255
255:
  %256 = getelementptr i32, ptr %6, i64 %247
  %257 = icmp slt i64 %247, 0
  %258 = select i1 %257, i64 %8, i64 0
  %259 = getelementptr i32, ptr %256, i64 %258
  br label %260
260:
  %261 = phi i1 [ false, %255 ], [ %277, %274 ]
  %262 = phi i64 [ %253, %255 ], [ %264, %274 ]
  %263 = phi i64 [ %249, %255 ], [ %265, %274 ]
  %264 = add nsw i64 %262, -1
  %265 = add i64 %263, 1
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %266 = icmp slt i64 %263, 0
  %267 = select i1 %266, i64 %3, i64 0
  %268 = getelementptr i32, ptr %2, i64 %263
  %269 = getelementptr i32, ptr %268, i64 %267
  %270 = load i32, ptr %269, align 4
  %271 = sext i32 %270 to i64
  %272 = icmp slt i32 %270, 0
  %273 = select i1 %33, i1 true, i1 %272
  br i1 %273, label %209, label %210
274:
  %275 = phi i64 [ %271, %209 ], [ %224, %210 ]
  %276 = icmp eq i64 %275, %46
  %277 = or i1 %261, %276
  %278 = icmp samesign ugt i64 %262, 1
  br i1 %278, label %260, label %225
279:
  %280 = phi i64 [ %200, %198 ], [ %205, %225 ], [ %205, %203 ]
  %281 = phi i64 [ %199, %198 ], [ %204, %225 ], [ %204, %203 ]
  %282 = add nsw i64 %360, 1
  %283 = icmp slt i64 %360, -1
  %284 = select i1 %283, i64 %21, i64 0
  %285 = getelementptr i64, ptr %20, i64 %282
  %286 = getelementptr i64, ptr %285, i64 %284
  store i64 %195, ptr %286, align 8
  br label %288
287:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %288
288:
  %289 = phi i64 [ %280, %279 ], [ %205, %225 ], [ %205, %207 ], [ %205, %287 ]
  %290 = phi i64 [ %281, %279 ], [ %204, %225 ], [ %204, %207 ], [ %204, %287 ]
  %291 = phi i64 [ %282, %279 ], [ %360, %225 ], [ %360, %207 ], [ %360, %287 ]
  %292 = phi i64 [ %195, %279 ], [ %361, %225 ], [ %361, %207 ], [ %361, %287 ]
  %293 = icmp eq i64 %40, 0
  br i1 %293, label %300, label %357
294:
  store i64 0, ptr %20, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %425
295:
  %296 = phi i64 [ %39, %137 ], [ %407, %390 ]
  %297 = phi i64 [ %40, %137 ], [ %408, %390 ]
  %298 = phi i64 [ %142, %137 ], [ %38, %390 ]
  %299 = icmp eq i64 %297, 0
  br i1 %299, label %300, label %36
300:
  %301 = phi i64 [ %324, %319 ], [ %298, %295 ], [ %194, %288 ]
  %302 = phi i64 [ %323, %319 ], [ %360, %295 ], [ %291, %288 ]
  %303 = phi i64 [ %322, %319 ], [ %361, %295 ], [ %292, %288 ]
  %304 = phi i64 [ %321, %319 ], [ %296, %295 ], [ %290, %288 ]
  %305 = phi i64 [ %320, %319 ], [ %363, %295 ], [ %289, %288 ]
  %306 = icmp eq i64 %329, %13
  br i1 %306, label %425, label %319
307:
  %308 = phi i64 [ %312, %307 ], [ 0, %28 ]
  %309 = shl i64 %308, 2
  %310 = getelementptr i8, ptr %12, i64 %309
  %311 = load i32, ptr %310, align 4
  %312 = add nuw nsw i64 %308, 1
  %313 = sext i32 %311 to i64
  %314 = icmp slt i32 %311, 0
  %315 = select i1 %314, i64 %15, i64 0
  %316 = getelementptr i32, ptr %14, i64 %313
  %317 = getelementptr i32, ptr %316, i64 %315
  store i32 0, ptr %317, align 4
  %318 = icmp eq i64 %312, %13
  br i1 %318, label %31, label %307
319:
  %320 = phi i64 [ %10, %31 ], [ %305, %300 ]
  %321 = phi i64 [ 1, %31 ], [ %304, %300 ]
  %322 = phi i64 [ 0, %31 ], [ %303, %300 ]
  %323 = phi i64 [ 0, %31 ], [ %302, %300 ]
  %324 = phi i64 [ 0, %31 ], [ %301, %300 ]
  %325 = phi i64 [ 0, %31 ], [ %329, %300 ]
  %326 = shl i64 %325, 2
  %327 = getelementptr i8, ptr %12, i64 %326
  %328 = load i32, ptr %327, align 4
  %329 = add nuw nsw i64 %325, 1
  %330 = sext i32 %328 to i64
  %331 = icmp slt i32 %328, 0
  %332 = select i1 %331, i64 %15, i64 0
  %333 = getelementptr i32, ptr %14, i64 %332
  %334 = getelementptr i32, ptr %333, i64 %330
  %335 = load i32, ptr %334, align 4
  %336 = icmp eq i32 %335, 0
  br i1 %336, label %35, label %300
337:
  %338 = sdiv i64 %330, %8
  %339 = srem i64 %330, %8
  %340 = xor i64 %339, %8
  %341 = icmp slt i64 %340, 0
  %342 = icmp ne i64 %339, 0
  %343 = and i1 %342, %341
  %344 = sext i1 %343 to i64
  %345 = add nsw i64 %338, %344
  %346 = freeze i64 %345
  %347 = icmp slt i64 %346, 0
  %348 = select i1 %347, i64 %1, i64 0
  br label %349
349:
  %350 = phi i64 [ 0, %35 ], [ %346, %337 ]
  %351 = phi i64 [ 0, %35 ], [ %348, %337 ]
  %352 = getelementptr i64, ptr %0, i64 %350
  %353 = getelementptr i64, ptr %352, i64 %351
  %354 = load i64, ptr %353, align 8
  store i32 %328, ptr %22, align 4
  %355 = trunc i64 %321 to i32
  store i32 %355, ptr %24, align 4
  store i64 %354, ptr %26, align 8
  store i32 %355, ptr %334, align 4
  %356 = add nsw i64 %321, 1
  br label %357
357:
  %358 = phi i64 [ 1, %349 ], [ %40, %288 ]
  %359 = phi i64 [ %324, %349 ], [ %194, %288 ]
  %360 = phi i64 [ %323, %349 ], [ %291, %288 ]
  %361 = phi i64 [ %322, %349 ], [ %292, %288 ]
  %362 = phi i64 [ %356, %349 ], [ %290, %288 ]
  %363 = phi i64 [ %320, %349 ], [ %289, %288 ]
  br label %36
364:
  %365 = sdiv i64 %46, %8
  %366 = srem i64 %46, %8
  %367 = xor i64 %366, %8
  %368 = icmp slt i64 %367, 0
  %369 = icmp ne i64 %366, 0
  %370 = and i1 %369, %368
  %371 = sext i1 %370 to i64
  %372 = add nsw i64 %365, %371
  %373 = select i1 %370, i64 %8, i64 0
  %374 = add i64 %373, %366
  br label %52
375:
  %376 = phi i64 [ %83, %86 ], [ %101, %87 ]
  %377 = icmp sgt i64 %376, -1
  br i1 %377, label %102, label %121
378:
  %379 = sdiv i64 %376, %8
  %380 = srem i64 %376, %8
  %381 = xor i64 %380, %8
  %382 = icmp slt i64 %381, 0
  %383 = icmp ne i64 %380, 0
  %384 = and i1 %383, %382
  %385 = sext i1 %384 to i64
  %386 = add nsw i64 %379, %385
  %387 = freeze i64 %386
  %388 = icmp slt i64 %387, 0
  %389 = select i1 %388, i64 %1, i64 0
  br label %390
390:
  %391 = phi i64 [ 0, %110 ], [ %387, %378 ]
  %392 = phi i64 [ 0, %110 ], [ %389, %378 ]
  %393 = getelementptr i64, ptr %0, i64 %391
  %394 = getelementptr i64, ptr %393, i64 %392
  %395 = load i64, ptr %394, align 8
  %396 = icmp slt i64 %37, 0
  %397 = select i1 %396, i64 %23, i64 0
  %398 = getelementptr i32, ptr %22, i64 %37
  %399 = getelementptr i32, ptr %398, i64 %397
  %400 = trunc i64 %376 to i32
  store i32 %400, ptr %399, align 4
  %401 = select i1 %396, i64 %25, i64 0
  %402 = getelementptr i32, ptr %24, i64 %37
  %403 = getelementptr i32, ptr %402, i64 %401
  %404 = trunc i64 %39 to i32
  store i32 %404, ptr %403, align 4
  %405 = select i1 %396, i64 %27, i64 0
  %406 = getelementptr i64, ptr %114, i64 %405
  store i64 %395, ptr %406, align 8
  store i32 %404, ptr %111, align 4
  %407 = add nsw i64 %39, 1
  %408 = add nsw i64 %37, 1
  br label %295
409:
  %410 = phi i64 [ %196, %201 ], [ %412, %409 ]
  %411 = phi i64 [ %361, %201 ], [ %413, %409 ]
  %412 = add nsw i64 %410, -1
  %413 = add i64 %411, 1
  %414 = icmp slt i64 %411, 0
  %415 = select i1 %414, i64 %19, i64 0
  %416 = getelementptr i32, ptr %18, i64 %411
  %417 = getelementptr i32, ptr %416, i64 %415
  %418 = load i32, ptr %417, align 4
  %419 = sext i32 %418 to i64
  %420 = icmp slt i32 %418, 0
  %421 = select i1 %420, i64 %15, i64 0
  %422 = getelementptr i32, ptr %14, i64 %421
  %423 = getelementptr i32, ptr %422, i64 %419
  store i32 %202, ptr %423, align 4
  %424 = icmp samesign ugt i64 %410, 1
  br i1 %424, label %409, label %203
425:
  %426 = phi i64 [ 0, %294 ], [ %302, %300 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 %426
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, ptr readonly %2, i64 %3, ptr readonly %4, ptr readonly %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr readonly %10, i64 %11, ptr readonly %12, i64 %13, ptr readonly %14, i64 %15, ptr readonly %16, i64 %17, ptr readonly %18, i64 %19, i64 %20, ptr readonly %21, i64 %22, i64 %23, ptr readonly %24, i64 %25, ptr readonly %26, i64 %27, i64 %28, i32 %29, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %35, i64 %36, ptr %37, i64 %38, i64 %39, ptr %40, i64 %41, ptr %42, i64 %43, i64 %44, ptr readonly %45, i64 %46, i64 %47, ptr %48, i64 %49, i64 %50, ptr %51, i64 %52, ptr writeonly %53, i64 %54, ptr %55) nounwind {
  %57 = alloca i64, align 8
  %58 = alloca i64, align 8
  %59 = alloca i64, align 8
  %60 = alloca i64, align 8
  %61 = alloca i64, align 8
  %62 = alloca i64, align 8
  %63 = alloca i64, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %64 = load i64, ptr %55, align 8
  %65 = sub i64 %28, %64
  %66 = icmp slt i64 %65, 1
  br i1 %66, label %1158, label %67
67:
  %68 = getelementptr i8, ptr %55, i64 40
  %69 = icmp sgt i64 %39, 1
  %70 = icmp slt i64 %52, 1
  %71 = icmp slt i64 %23, 0
  %72 = select i1 %71, i64 %52, i64 0
  %73 = add i64 %72, %23
  %74 = icmp slt i64 %73, 0
  %75 = icmp slt i64 %73, %52
  %76 = getelementptr i32, ptr %51, i64 %52
  %77 = shl i64 %52, 3
  %78 = getelementptr i8, ptr %51, i64 %77
  %79 = icmp sgt i64 %43, 0
  %80 = getelementptr i8, ptr %37, i64 %23
  %81 = select i1 %71, i64 %39, i64 0
  %82 = getelementptr i8, ptr %80, i64 %81
  %83 = icmp slt i64 %23, 1
  %84 = add i64 %81, %23
  %85 = getelementptr i8, ptr %37, i64 %84
  %86 = icmp eq i64 %20, 0
  %87 = icmp eq i64 %20, 1
  %88 = add nsw i64 %49, -1
  %89 = icmp slt i64 %43, 1
  %90 = getelementptr i8, ptr %55, i64 56
  %91 = getelementptr i8, ptr %4, i64 8
  %92 = getelementptr i8, ptr %5, i64 24
  %93 = add nsw i64 %39, -1
  %94 = getelementptr i8, ptr %5, i64 48
  %95 = getelementptr i8, ptr %5, i64 16
  %96 = getelementptr i8, ptr %5, i64 8
  %97 = getelementptr i8, ptr %5, i64 56
  %98 = getelementptr i8, ptr %5, i64 64
  %99 = getelementptr i8, ptr %5, i64 72
  %100 = icmp ne i64 %35, 0
  %101 = getelementptr i8, ptr %55, i64 64
  %102 = getelementptr i8, ptr %55, i64 48
  %103 = getelementptr i8, ptr %55, i64 32
  br label %1161
104:
  tail call fastcc void @1(ptr null)
  br i1 %1217, label %106, label %1159
105:
  tail call fastcc void @1(ptr null)
  br label %1159
106:
  %107 = load i64, ptr %68, align 8
  %108 = add nsw i64 %107, 1
  store i64 %108, ptr %68, align 8
  br i1 %69, label %109, label %547
109:
  store i64 0, ptr %63, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %70, label %365, label %366
110:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %382
111:
  tail call fastcc void @1(ptr null)
  br i1 %83, label %112, label %395
112:
  %113 = load i32, ptr %1184, align 4
  tail call fastcc void @1(ptr null)
  %114 = sext i32 %113 to i64
  %115 = icmp slt i32 %113, 0
  %116 = select i1 %115, i64 %38, i64 0
  %117 = add i64 %116, %114
  %118 = mul i64 %117, %39
  %119 = getelementptr i8, ptr %85, i64 %118
  store i8 1, ptr %119, align 1
  store i32 %113, ptr %40, align 4
  %120 = icmp sgt i64 %362, 16
  %121 = icmp slt i64 %362, 1
  br label %122
122:
  %123 = phi i64 [ %43, %112 ], [ %317, %316 ]
  %124 = phi i64 [ 0, %112 ], [ %129, %316 ]
  %125 = phi i64 [ 1, %112 ], [ %318, %316 ]
  %126 = getelementptr i32, ptr %40, i64 %124
  %127 = load i32, ptr %126, align 4
  %128 = sext i32 %127 to i64
  %129 = add nuw nsw i64 %124, 1
  br i1 %86, label %430, label %408
130:
  %131 = getelementptr i32, ptr %8, i64 %498
  %132 = load i32, ptr %131, align 4
  %133 = load i32, ptr %445, align 4
  %134 = icmp eq i32 %132, %133
  br i1 %134, label %135, label %356
135:
  %136 = getelementptr i32, ptr %10, i64 %498
  %137 = load i32, ptr %136, align 4
  %138 = load i32, ptr %447, align 4
  %139 = icmp eq i32 %137, %138
  br i1 %139, label %140, label %356
140:
  %141 = select i1 %461, i64 %17, i64 0
  %142 = getelementptr i32, ptr %16, i64 %456
  %143 = getelementptr i32, ptr %142, i64 %141
  %144 = load i32, ptr %143, align 4
  %145 = mul i64 %498, %39
  %146 = getelementptr i8, ptr %37, i64 %145
  %147 = getelementptr i8, ptr %146, i64 %84
  %148 = load i8, ptr %147, align 1
  %149 = icmp eq i8 %148, 0
  br i1 %149, label %150, label %165
150:
  br i1 %83, label %158, label %151
151:
  %152 = sext i32 %144 to i64
  %153 = icmp slt i32 %144, 0
  %154 = select i1 %153, i64 %22, i64 0
  %155 = add i64 %154, %152
  %156 = mul i64 %155, %23
  %157 = getelementptr i32, ptr %21, i64 %156
  br label %500
158:
  store i8 1, ptr %147, align 1
  %159 = icmp slt i64 %453, 0
  %160 = select i1 %159, i64 %41, i64 0
  %161 = getelementptr i32, ptr %40, i64 %453
  %162 = getelementptr i32, ptr %161, i64 %160
  %163 = trunc i64 %498 to i32
  store i32 %163, ptr %162, align 4
  %164 = add nsw i64 %453, 1
  br label %356
165:
  %166 = icmp sgt i64 %454, %36
  br i1 %166, label %167, label %356
167:
  br i1 %83, label %175, label %168
168:
  %169 = sext i32 %144 to i64
  %170 = icmp slt i32 %144, 0
  %171 = select i1 %170, i64 %22, i64 0
  %172 = add i64 %171, %169
  %173 = mul i64 %172, %23
  %174 = getelementptr i32, ptr %21, i64 %173
  br label %513
175:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %120, label %176, label %177
176:
  tail call fastcc void @1(ptr null)
  br label %204
177:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %121, label %178, label %191
178:
  %179 = phi i64 [ 0, %177 ], [ %200, %191 ]
  tail call fastcc void @1(ptr null)
  %180 = mul i64 %179, -7046029254386353131
  %181 = lshr i64 %180, 40
  %182 = and i64 %181, %88
  %183 = mul i64 %182, %50
  %184 = getelementptr i64, ptr %48, i64 %183
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, %108
  br i1 %186, label %187, label %202
187:
  %188 = getelementptr i8, ptr %184, i64 8
  %189 = load i64, ptr %188, align 8
  %190 = icmp eq i64 %189, %179
  store i64 %179, ptr %188, align 8
  tail call fastcc void @1(ptr null)
  br i1 %190, label %356, label %205
191:
  %192 = phi i64 [ %200, %191 ], [ 0, %177 ]
  %193 = phi i64 [ %197, %191 ], [ 0, %177 ]
  %194 = shl i64 %193, 2
  %195 = getelementptr i8, ptr %364, i64 %194
  %196 = load i32, ptr %195, align 4
  %197 = add nuw nsw i64 %193, 1
  %198 = sext i32 %196 to i64
  %199 = shl i64 %192, 4
  %200 = or i64 %199, %198
  %201 = icmp eq i64 %362, %197
  br i1 %201, label %178, label %191
202:
  store i64 %108, ptr %184, align 8
  %203 = getelementptr i8, ptr %184, i64 8
  store i64 %179, ptr %203, align 8
  br label %204
204:
  tail call fastcc void @1(ptr null)
  br label %205
205:
  store i64 0, ptr %63, align 8
  call fastcc void @6(ptr %63, ptr %364, i64 %363, ptr %76, i64 %52, ptr %78, i64 %52)
  %206 = load i64, ptr %63, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %79, label %207, label %313
207:
  %208 = icmp slt i64 %206, 1
  br label %248
209:
  %210 = phi i64 [ %224, %209 ], [ %250, %248 ]
  %211 = icmp slt i64 %210, 0
  %212 = select i1 %211, i64 %43, i64 0
  %213 = add i64 %212, %210
  %214 = mul i64 %213, %44
  %215 = getelementptr i64, ptr %42, i64 %214
  %216 = getelementptr i8, ptr %215, i64 8
  %217 = load i64, ptr %216, align 8
  %218 = icmp slt i64 %217, 0
  %219 = select i1 %218, i64 %43, i64 0
  %220 = add i64 %219, %217
  %221 = mul i64 %220, %44
  %222 = getelementptr i64, ptr %42, i64 %221
  %223 = getelementptr i8, ptr %222, i64 8
  %224 = load i64, ptr %223, align 8
  store i64 %224, ptr %216, align 8
  %225 = icmp slt i64 %224, 0
  %226 = select i1 %225, i64 %43, i64 0
  %227 = add i64 %226, %224
  %228 = mul i64 %227, %44
  %229 = getelementptr i64, ptr %42, i64 %228
  %230 = getelementptr i8, ptr %229, i64 8
  %231 = load i64, ptr %230, align 8
  %232 = icmp eq i64 %231, %224
  br i1 %232, label %233, label %209
233:
  %234 = phi i64 [ %250, %248 ], [ %224, %209 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %208, label %257, label %267
235:
  %236 = tail call i64 @llvm.smin.i64(i64 %311, i64 %234)
  %237 = tail call i64 @llvm.smax.i64(i64 %311, i64 %234)
  %238 = icmp slt i64 %237, 0
  %239 = select i1 %238, i64 %43, i64 0
  %240 = add i64 %239, %237
  %241 = mul i64 %240, %44
  %242 = getelementptr i64, ptr %42, i64 %241
  %243 = getelementptr i8, ptr %242, i64 8
  store i64 %236, ptr %243, align 8
  %244 = add nsw i64 %249, 1
  br label %245
245:
  %246 = phi i64 [ %244, %235 ], [ %249, %310 ]
  %247 = icmp eq i64 %251, %43
  br i1 %247, label %313, label %248
248:
  %249 = phi i64 [ 0, %207 ], [ %246, %245 ]
  %250 = phi i64 [ 0, %207 ], [ %251, %245 ]
  %251 = add nuw nsw i64 %250, 1
  tail call fastcc void @0(ptr null)
  %252 = mul i64 %250, %44
  %253 = getelementptr i64, ptr %42, i64 %252
  %254 = getelementptr i8, ptr %253, i64 8
  %255 = load i64, ptr %254, align 8
  %256 = icmp eq i64 %255, %250
  br i1 %256, label %233, label %209
257:
  %258 = phi i64 [ %250, %233 ], [ %284, %267 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %259 = icmp slt i64 %258, 0
  %260 = select i1 %259, i64 %43, i64 0
  %261 = add i64 %260, %258
  %262 = mul i64 %261, %44
  %263 = getelementptr i64, ptr %42, i64 %262
  %264 = getelementptr i8, ptr %263, i64 8
  %265 = load i64, ptr %264, align 8
  %266 = icmp eq i64 %265, %258
  br i1 %266, label %310, label %286
267:
  %268 = phi i64 [ %284, %267 ], [ %250, %233 ]
  %269 = phi i64 [ %270, %267 ], [ 0, %233 ]
  %270 = add nuw nsw i64 %269, 1
  %271 = getelementptr i32, ptr %78, i64 %269
  %272 = load i32, ptr %271, align 4
  %273 = sext i32 %272 to i64
  %274 = icmp slt i64 %268, 0
  %275 = select i1 %274, i64 %46, i64 0
  %276 = add i64 %275, %268
  %277 = icmp slt i32 %272, 0
  %278 = select i1 %277, i64 %47, i64 0
  %279 = mul i64 %276, %47
  %280 = getelementptr i32, ptr %45, i64 %279
  %281 = getelementptr i32, ptr %280, i64 %278
  %282 = getelementptr i32, ptr %281, i64 %273
  %283 = load i32, ptr %282, align 4
  %284 = sext i32 %283 to i64
  %285 = icmp eq i64 %206, %270
  br i1 %285, label %257, label %267
286:
  %287 = phi i64 [ %301, %286 ], [ %258, %257 ]
  %288 = icmp slt i64 %287, 0
  %289 = select i1 %288, i64 %43, i64 0
  %290 = add i64 %289, %287
  %291 = mul i64 %290, %44
  %292 = getelementptr i64, ptr %42, i64 %291
  %293 = getelementptr i8, ptr %292, i64 8
  %294 = load i64, ptr %293, align 8
  %295 = icmp slt i64 %294, 0
  %296 = select i1 %295, i64 %43, i64 0
  %297 = add i64 %296, %294
  %298 = mul i64 %297, %44
  %299 = getelementptr i64, ptr %42, i64 %298
  %300 = getelementptr i8, ptr %299, i64 8
  %301 = load i64, ptr %300, align 8
  store i64 %301, ptr %293, align 8
  %302 = icmp slt i64 %301, 0
  %303 = select i1 %302, i64 %43, i64 0
  %304 = add i64 %303, %301
  %305 = mul i64 %304, %44
  %306 = getelementptr i64, ptr %42, i64 %305
  %307 = getelementptr i8, ptr %306, i64 8
  %308 = load i64, ptr %307, align 8
  %309 = icmp eq i64 %308, %301
  br i1 %309, label %310, label %286
310:
  %311 = phi i64 [ %258, %257 ], [ %301, %286 ]
  tail call fastcc void @1(ptr null)
  %312 = icmp eq i64 %234, %311
  br i1 %312, label %245, label %235
313:
  %314 = phi i64 [ 0, %205 ], [ %246, %245 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %315 = sub nsw i64 %454, %314
  br label %356
316:
  %317 = phi i64 [ %123, %430 ], [ %357, %356 ]
  %318 = phi i64 [ %125, %430 ], [ %358, %356 ]
  %319 = icmp slt i64 %129, %318
  br i1 %319, label %122, label %320
320:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %89, label %545, label %530
321:
  %322 = phi i64 [ %336, %321 ], [ %538, %537 ]
  %323 = icmp slt i64 %322, 0
  %324 = select i1 %323, i64 %43, i64 0
  %325 = add i64 %324, %322
  %326 = mul i64 %325, %44
  %327 = getelementptr i64, ptr %42, i64 %326
  %328 = getelementptr i8, ptr %327, i64 8
  %329 = load i64, ptr %328, align 8
  %330 = icmp slt i64 %329, 0
  %331 = select i1 %330, i64 %43, i64 0
  %332 = add i64 %331, %329
  %333 = mul i64 %332, %44
  %334 = getelementptr i64, ptr %42, i64 %333
  %335 = getelementptr i8, ptr %334, i64 8
  %336 = load i64, ptr %335, align 8
  store i64 %336, ptr %328, align 8
  %337 = icmp slt i64 %336, 0
  %338 = select i1 %337, i64 %43, i64 0
  %339 = add i64 %338, %336
  %340 = mul i64 %339, %44
  %341 = getelementptr i64, ptr %42, i64 %340
  %342 = getelementptr i8, ptr %341, i64 8
  %343 = load i64, ptr %342, align 8
  %344 = icmp eq i64 %343, %336
  br i1 %344, label %345, label %321
345:
  %346 = phi i64 [ %538, %537 ], [ %336, %321 ]
  tail call fastcc void @1(ptr null)
  %347 = icmp slt i64 %346, 0
  %348 = select i1 %347, i64 %43, i64 0
  %349 = add i64 %348, %346
  %350 = mul i64 %349, %44
  %351 = getelementptr i64, ptr %42, i64 %350
  %352 = getelementptr i8, ptr %351, i64 24
  %353 = load i64, ptr %352, align 8
  %354 = add nsw i64 %353, 1
  store i64 %354, ptr %352, align 8
  %355 = icmp eq i64 %43, %539
  br i1 %355, label %545, label %537
356:
  %357 = phi i64 [ %454, %158 ], [ %454, %130 ], [ %454, %497 ], [ %454, %135 ], [ %454, %187 ], [ %315, %313 ], [ %454, %165 ]
  %358 = phi i64 [ %164, %158 ], [ %453, %130 ], [ %453, %497 ], [ %453, %135 ], [ %453, %187 ], [ %453, %313 ], [ %453, %165 ]
  %359 = icmp sgt i64 %455, 1
  br i1 %359, label %452, label %316
360:
  %361 = phi i64 [ %52, %371 ], [ %370, %369 ]
  %362 = sub i64 %361, %367
  %363 = tail call i64 @llvm.smax.i64(i64 %362, i64 0)
  %364 = getelementptr i32, ptr %51, i64 %367
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %79, label %372, label %110
365:
  br label %366
366:
  %367 = phi i64 [ %52, %365 ], [ 0, %109 ]
  br i1 %74, label %368, label %369
368:
  br label %369
369:
  %370 = phi i64 [ 0, %368 ], [ %73, %366 ]
  br i1 %75, label %360, label %371
371:
  br label %360
372:
  %373 = phi i64 [ %374, %372 ], [ 0, %360 ]
  %374 = add nuw nsw i64 %373, 1
  %375 = mul i64 %373, %44
  %376 = getelementptr i64, ptr %42, i64 %375
  store i64 %108, ptr %376, align 8
  %377 = getelementptr i8, ptr %376, i64 8
  store i64 %373, ptr %377, align 8
  %378 = getelementptr i8, ptr %376, i64 16
  store i64 -1, ptr %378, align 8
  %379 = getelementptr i8, ptr %376, i64 24
  store i64 1, ptr %379, align 8
  %380 = getelementptr i8, ptr %376, i64 40
  %381 = icmp eq i64 %43, %374
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %380, i8 0, i64 16, i1 false)
  br i1 %381, label %110, label %372
382:
  %383 = phi i64 [ %387, %382 ], [ 0, %110 ]
  %384 = shl i64 %383, 2
  %385 = getelementptr i8, ptr %1184, i64 %384
  %386 = load i32, ptr %385, align 4
  %387 = add nuw nsw i64 %383, 1
  %388 = sext i32 %386 to i64
  %389 = icmp slt i32 %386, 0
  %390 = select i1 %389, i64 %38, i64 0
  %391 = add i64 %390, %388
  %392 = mul i64 %391, %39
  %393 = getelementptr i8, ptr %82, i64 %392
  store i8 0, ptr %393, align 1
  %394 = icmp eq i64 %1182, %387
  br i1 %394, label %111, label %382
395:
  %396 = phi i64 [ %397, %395 ], [ 0, %111 ]
  %397 = add nuw nsw i64 %396, 1
  %398 = load i32, ptr %1184, align 4
  %399 = sext i32 %398 to i64
  %400 = icmp slt i32 %398, 0
  %401 = select i1 %400, i64 %38, i64 0
  %402 = add i64 %401, %399
  %403 = mul i64 %402, %39
  %404 = getelementptr i8, ptr %37, i64 %403
  %405 = getelementptr i8, ptr %404, i64 %396
  %406 = trunc i64 %396 to i8
  store i8 %406, ptr %405, align 1
  %407 = icmp eq i64 %23, %397
  br i1 %407, label %112, label %395
408:
  %409 = sdiv i64 %128, %20
  %410 = srem i64 %128, %20
  %411 = xor i64 %410, %20
  %412 = icmp slt i64 %411, 0
  %413 = icmp ne i64 %410, 0
  %414 = and i1 %413, %412
  %415 = sext i1 %414 to i64
  %416 = add nsw i64 %409, %415
  %417 = freeze i64 %416
  %418 = icmp slt i64 %417, 0
  %419 = select i1 %418, i64 %13, i64 0
  %420 = getelementptr i64, ptr %12, i64 %417
  %421 = getelementptr i64, ptr %420, i64 %419
  %422 = icmp sgt i64 %411, -1
  %423 = icmp eq i64 %410, 0
  %424 = or i1 %423, %422
  %425 = zext i1 %424 to i64
  %426 = add nsw i64 %409, %425
  %427 = freeze i64 %426
  %428 = icmp slt i64 %427, 0
  %429 = select i1 %428, i64 %13, i64 0
  br label %430
430:
  %431 = phi i64 [ %427, %408 ], [ 1, %122 ]
  %432 = phi ptr [ %421, %408 ], [ %12, %122 ]
  %433 = phi i64 [ %429, %408 ], [ 0, %122 ]
  %434 = load i64, ptr %432, align 8
  %435 = getelementptr i64, ptr %12, i64 %431
  %436 = getelementptr i64, ptr %435, i64 %433
  %437 = load i64, ptr %436, align 8
  %438 = sub i64 %437, %434
  %439 = icmp slt i64 %438, 1
  br i1 %439, label %316, label %440
440:
  %441 = getelementptr i32, ptr %10, i64 %128
  %442 = getelementptr i32, ptr %8, i64 %128
  %443 = icmp slt i32 %127, 0
  %444 = select i1 %443, i64 %9, i64 0
  %445 = getelementptr i32, ptr %442, i64 %444
  %446 = select i1 %443, i64 %11, i64 0
  %447 = getelementptr i32, ptr %441, i64 %446
  %448 = select i1 %443, i64 %38, i64 0
  %449 = add i64 %448, %128
  %450 = mul i64 %449, %39
  %451 = getelementptr i8, ptr %37, i64 %450
  br label %452
452:
  %453 = phi i64 [ %125, %440 ], [ %358, %356 ]
  %454 = phi i64 [ %123, %440 ], [ %357, %356 ]
  %455 = phi i64 [ %438, %440 ], [ %457, %356 ]
  %456 = phi i64 [ %434, %440 ], [ %458, %356 ]
  %457 = add nsw i64 %455, -1
  %458 = add i64 %456, 1
  br i1 %86, label %459, label %489
459:
  %460 = phi i64 [ %496, %489 ], [ 0, %452 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %461 = icmp slt i64 %456, 0
  %462 = select i1 %461, i64 %15, i64 0
  %463 = getelementptr i32, ptr %14, i64 %456
  %464 = getelementptr i32, ptr %463, i64 %462
  %465 = load i32, ptr %464, align 4
  %466 = sext i32 %465 to i64
  %467 = icmp slt i32 %465, 0
  %468 = select i1 %87, i1 true, i1 %467
  br i1 %468, label %469, label %470
469:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %497
470:
  %471 = mul nsw i64 %20, %466
  %472 = select i1 %461, i64 %17, i64 0
  %473 = getelementptr i32, ptr %16, i64 %456
  %474 = getelementptr i32, ptr %473, i64 %472
  %475 = load i32, ptr %474, align 4
  tail call fastcc void @1(ptr null)
  %476 = sext i32 %475 to i64
  %477 = icmp slt i32 %475, 0
  %478 = select i1 %477, i64 %19, i64 0
  %479 = add i64 %478, %476
  %480 = icmp slt i64 %460, 0
  %481 = select i1 %480, i64 %20, i64 0
  %482 = mul i64 %479, %20
  %483 = getelementptr i32, ptr %18, i64 %482
  %484 = getelementptr i32, ptr %483, i64 %460
  %485 = getelementptr i32, ptr %484, i64 %481
  %486 = load i32, ptr %485, align 4
  tail call fastcc void @1(ptr null)
  %487 = sext i32 %486 to i64
  %488 = add nsw i64 %471, %487
  br label %497
489:
  %490 = srem i64 %128, %20
  %491 = xor i64 %490, %20
  %492 = icmp slt i64 %491, 0
  %493 = icmp ne i64 %490, 0
  %494 = and i1 %493, %492
  %495 = select i1 %494, i64 %20, i64 0
  %496 = add i64 %495, %490
  br label %459
497:
  %498 = phi i64 [ %466, %469 ], [ %488, %470 ]
  %499 = icmp slt i64 %498, 0
  br i1 %499, label %356, label %130
500:
  %501 = phi i64 [ 0, %151 ], [ %502, %500 ]
  %502 = add nuw nsw i64 %501, 1
  %503 = getelementptr i8, ptr %451, i64 %501
  %504 = load i8, ptr %503, align 1
  %505 = getelementptr i32, ptr %157, i64 %501
  %506 = load i32, ptr %505, align 4
  %507 = sext i32 %506 to i64
  %508 = icmp slt i32 %506, 0
  %509 = select i1 %508, i64 %39, i64 0
  %510 = getelementptr i8, ptr %146, i64 %509
  %511 = getelementptr i8, ptr %510, i64 %507
  store i8 %504, ptr %511, align 1
  %512 = icmp eq i64 %23, %502
  br i1 %512, label %158, label %500
513:
  %514 = phi i64 [ 0, %168 ], [ %515, %513 ]
  %515 = add nuw nsw i64 %514, 1
  %516 = getelementptr i32, ptr %174, i64 %514
  %517 = load i32, ptr %516, align 4
  %518 = sext i32 %517 to i64
  %519 = icmp slt i32 %517, 0
  %520 = select i1 %519, i64 %39, i64 0
  %521 = getelementptr i8, ptr %146, i64 %520
  %522 = getelementptr i8, ptr %521, i64 %518
  %523 = load i8, ptr %522, align 1
  %524 = getelementptr i8, ptr %451, i64 %514
  %525 = load i8, ptr %524, align 1
  %526 = zext i8 %525 to i64
  %527 = getelementptr i32, ptr %364, i64 %526
  %528 = zext i8 %523 to i32
  store i32 %528, ptr %527, align 4
  %529 = icmp eq i64 %23, %515
  br i1 %529, label %175, label %513
530:
  %531 = phi i64 [ %532, %530 ], [ 0, %320 ]
  %532 = add nuw nsw i64 %531, 1
  %533 = mul i64 %531, %44
  %534 = getelementptr i64, ptr %42, i64 %533
  %535 = getelementptr i8, ptr %534, i64 24
  store i64 0, ptr %535, align 8
  %536 = icmp eq i64 %43, %532
  br i1 %536, label %537, label %530
537:
  %538 = phi i64 [ %539, %345 ], [ 0, %530 ]
  %539 = add nuw nsw i64 %538, 1
  tail call fastcc void @0(ptr null)
  %540 = mul i64 %538, %44
  %541 = getelementptr i64, ptr %42, i64 %540
  %542 = getelementptr i8, ptr %541, i64 8
  %543 = load i64, ptr %542, align 8
  %544 = icmp eq i64 %543, %538
  br i1 %544, label %345, label %321
545:
  tail call fastcc void @1(ptr null)
  %546 = load i64, ptr %68, align 8
  br label %547
547:
  %548 = phi i64 [ %546, %545 ], [ %108, %106 ]
  store i64 0, ptr %60, align 8
  store i64 0, ptr %61, align 8
  store i64 0, ptr %62, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %549 = load i64, ptr %2, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %90, align 8
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %550 = icmp sgt i64 %549, 3
  %551 = and i64 %549, 2
  %552 = icmp eq i64 %551, 0
  %553 = and i64 %549, 1
  %554 = icmp eq i64 %553, 0
  %555 = shl nsw i64 %549, 3
  %556 = add i64 %555, -32
  %557 = icmp eq i64 %549, 4
  br label %558
558:
  %559 = phi i64 [ 0, %547 ], [ %564, %802 ]
  %560 = phi i64 [ 0, %547 ], [ %803, %802 ]
  %561 = phi i64 [ 0, %547 ], [ %603, %802 ]
  %562 = icmp eq i64 %559, %1183
  br i1 %562, label %915, label %563
563:
  %564 = add nuw i64 %559, 1
  %565 = getelementptr i32, ptr %1184, i64 %559
  %566 = load i32, ptr %565, align 4
  %567 = sext i32 %566 to i64
  br i1 %86, label %810, label %815
568:
  %569 = phi i64 [ %570, %568 ], [ 0, %810 ]
  %570 = add nuw nsw i64 %569, 1
  %571 = getelementptr i64, ptr %4, i64 %569
  %572 = getelementptr i8, ptr %571, i64 16
  %573 = load i64, ptr %572, align 8
  %574 = icmp slt i64 %811, %573
  br i1 %574, label %575, label %568
575:
  %576 = phi i64 [ 0, %810 ], [ %570, %568 ]
  %577 = mul i64 %576, %3
  %578 = getelementptr i64, ptr %2, i64 %577
  tail call fastcc void @0(ptr null)
  %579 = getelementptr i8, ptr %578, i64 360
  %580 = load i64, ptr %579, align 8
  %581 = inttoptr i64 %580 to ptr
  %582 = load i64, ptr %581, align 8
  %583 = icmp eq i64 %582, 0
  tail call fastcc void @1(ptr null)
  br i1 %583, label %585, label %584
584:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %913
585:
  %586 = getelementptr i64, ptr %4, i64 %576
  %587 = load i64, ptr %586, align 8
  %588 = sub nsw i64 %811, %587
  store i64 0, ptr %60, align 8
  call fastcc void @3(ptr %60, ptr readonly %578, ptr readonly %5, i64 %588)
  %589 = load i64, ptr %60, align 8
  tail call fastcc void @1(ptr null)
  %590 = load i64, ptr %92, align 8
  %591 = icmp sgt i64 %589, %590
  br i1 %591, label %592, label %594
592:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %593 = getelementptr i8, ptr %55, i64 24
  store i64 %589, ptr %593, align 8
  br label %913
594:
  br i1 %69, label %595, label %602
595:
  %596 = icmp slt i32 %566, 0
  %597 = select i1 %596, i64 %38, i64 0
  %598 = add i64 %597, %567
  %599 = mul i64 %598, %39
  %600 = getelementptr i8, ptr %37, i64 %599
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %61, align 8
  call fastcc void @5(ptr %61, ptr readonly %600, i64 %93, ptr %76, i64 %52, ptr %78, i64 %52)
  %601 = load i64, ptr %61, align 8
  tail call fastcc void @1(ptr null)
  br label %602
602:
  %603 = phi i64 [ %601, %595 ], [ %561, %594 ]
  %604 = load i64, ptr %94, align 8
  %605 = shl nsw i64 %604, 3
  %606 = icmp eq i64 %604, 0
  br i1 %606, label %1219, label %826
607:
  %608 = add i64 %856, %556
  %609 = add i64 %859, %556
  %610 = inttoptr i64 %608 to ptr
  %611 = load <4 x i64>, ptr %610, align 8
  %612 = inttoptr i64 %609 to ptr
  %613 = load <4 x i64>, ptr %612, align 8
  %614 = icmp ne <4 x i64> %611, %613
  %615 = bitcast <4 x i1> %614 to i4
  %616 = zext i4 %615 to i64
  br i1 %557, label %860, label %617
617:
  %618 = phi i64 [ %631, %617 ], [ 0, %607 ]
  %619 = phi i64 [ %630, %617 ], [ %616, %607 ]
  %620 = shl nsw i64 %618, 3
  %621 = add nsw i64 %620, %856
  %622 = add nsw i64 %620, %859
  %623 = inttoptr i64 %621 to ptr
  %624 = load <4 x i64>, ptr %623, align 8
  %625 = inttoptr i64 %622 to ptr
  %626 = load <4 x i64>, ptr %625, align 8
  %627 = icmp ne <4 x i64> %624, %626
  %628 = bitcast <4 x i1> %627 to i4
  %629 = zext i4 %628 to i64
  %630 = or i64 %619, %629
  %631 = add nuw nsw i64 %618, 4
  %632 = add nuw nsw i64 %618, 8
  %633 = icmp slt i64 %632, %549
  br i1 %633, label %617, label %860
634:
  br i1 %552, label %643, label %635
635:
  %636 = inttoptr i64 %856 to ptr
  %637 = load <2 x i64>, ptr %636, align 8
  %638 = inttoptr i64 %859 to ptr
  %639 = load <2 x i64>, ptr %638, align 8
  %640 = icmp ne <2 x i64> %637, %639
  %641 = bitcast <2 x i1> %640 to i2
  %642 = zext i2 %641 to i64
  br label %643
643:
  %644 = phi i64 [ 16, %635 ], [ 0, %634 ]
  %645 = phi i64 [ %642, %635 ], [ 0, %634 ]
  br i1 %554, label %860, label %646
646:
  %647 = add i64 %644, %856
  %648 = inttoptr i64 %647 to ptr
  %649 = load i64, ptr %648, align 8
  %650 = add i64 %644, %859
  %651 = inttoptr i64 %650 to ptr
  %652 = load i64, ptr %651, align 8
  %653 = icmp ne i64 %649, %652
  %654 = zext i1 %653 to i64
  %655 = or i64 %645, %654
  br label %860
656:
  %657 = add nsw i64 %854, 1
  %658 = load i64, ptr %97, align 8
  %659 = shl i64 %658, 3
  %660 = add i64 %659, %856
  %661 = inttoptr i64 %660 to ptr
  %662 = load i64, ptr %661, align 8
  %663 = icmp eq i64 %662, 0
  br i1 %663, label %807, label %664
664:
  %665 = load i64, ptr %98, align 8
  %666 = shl nsw i64 %665, 3
  %667 = add nsw i64 %666, %856
  %668 = load i64, ptr %99, align 8
  store i64 0, ptr %62, align 8
  call fastcc void @4(ptr %62, i64 %667, i64 %668, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %31)
  %669 = load i64, ptr %62, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %844, label %863, label %872
670:
  store i64 %548, ptr %869, align 8
  %671 = getelementptr i8, ptr %869, i64 8
  store i64 %864, ptr %671, align 8
  %672 = getelementptr i8, ptr %869, i64 16
  store i64 -1, ptr %672, align 8
  %673 = getelementptr i8, ptr %869, i64 24
  store i64 1, ptr %673, align 8
  %674 = getelementptr i8, ptr %869, i64 40
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %674, i8 0, i64 16, i1 false)
  tail call fastcc void @0(ptr null)
  br label %703
675:
  %676 = getelementptr i8, ptr %869, i64 8
  %677 = load i64, ptr %676, align 8
  %678 = icmp eq i64 %677, %864
  tail call fastcc void @0(ptr null)
  br i1 %678, label %703, label %679
679:
  %680 = phi i64 [ %694, %679 ], [ %864, %675 ]
  %681 = icmp slt i64 %680, 0
  %682 = select i1 %681, i64 %43, i64 0
  %683 = add i64 %682, %680
  %684 = mul i64 %683, %44
  %685 = getelementptr i64, ptr %42, i64 %684
  %686 = getelementptr i8, ptr %685, i64 8
  %687 = load i64, ptr %686, align 8
  %688 = icmp slt i64 %687, 0
  %689 = select i1 %688, i64 %43, i64 0
  %690 = add i64 %689, %687
  %691 = mul i64 %690, %44
  %692 = getelementptr i64, ptr %42, i64 %691
  %693 = getelementptr i8, ptr %692, i64 8
  %694 = load i64, ptr %693, align 8
  store i64 %694, ptr %686, align 8
  %695 = icmp slt i64 %694, 0
  %696 = select i1 %695, i64 %43, i64 0
  %697 = add i64 %696, %694
  %698 = mul i64 %697, %44
  %699 = getelementptr i64, ptr %42, i64 %698
  %700 = getelementptr i8, ptr %699, i64 8
  %701 = load i64, ptr %700, align 8
  %702 = icmp eq i64 %701, %694
  br i1 %702, label %703, label %679
703:
  %704 = phi i64 [ %868, %670 ], [ %868, %675 ], [ %698, %679 ]
  %705 = phi i64 [ %864, %670 ], [ %864, %675 ], [ %694, %679 ]
  tail call fastcc void @1(ptr null)
  %706 = getelementptr i64, ptr %42, i64 %704
  %707 = getelementptr i8, ptr %706, i64 48
  %708 = load i64, ptr %707, align 8
  %709 = icmp eq i64 %708, 0
  br i1 %709, label %710, label %807
710:
  %711 = icmp eq i64 %662, 1
  %712 = getelementptr i8, ptr %706, i64 40
  %713 = load i64, ptr %712, align 8
  br i1 %711, label %714, label %719
714:
  %715 = getelementptr i8, ptr %706, i64 24
  %716 = load i64, ptr %715, align 8
  %717 = mul nsw i64 %716, %559
  %718 = icmp slt i64 %713, %717
  br i1 %718, label %807, label %719
719:
  %720 = icmp eq i64 %713, 0
  br i1 %720, label %721, label %732
721:
  %722 = getelementptr i8, ptr %706, i64 32
  store i64 %662, ptr %722, align 8
  %723 = load i64, ptr %90, align 8
  %724 = icmp slt i64 %723, 0
  %725 = select i1 %724, i64 %43, i64 0
  %726 = add i64 %725, %723
  %727 = mul i64 %726, %44
  %728 = getelementptr i64, ptr %42, i64 %727
  %729 = getelementptr i8, ptr %728, i64 56
  store i64 %705, ptr %729, align 8
  %730 = load i64, ptr %90, align 8
  %731 = add nsw i64 %730, 1
  store i64 %731, ptr %90, align 8
  br label %732
732:
  %733 = getelementptr i8, ptr %869, i64 16
  %734 = load i64, ptr %733, align 8
  %735 = icmp eq i64 %734, %567
  br i1 %735, label %739, label %736
736:
  store i64 %567, ptr %733, align 8
  %737 = load i64, ptr %712, align 8
  %738 = add nsw i64 %737, 1
  store i64 %738, ptr %712, align 8
  br label %739
739:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %740 = icmp slt i64 %854, -1
  %741 = select i1 %740, i64 %15, i64 0
  %742 = getelementptr i32, ptr %14, i64 %657
  %743 = getelementptr i32, ptr %742, i64 %741
  %744 = load i32, ptr %743, align 4
  %745 = sext i32 %744 to i64
  %746 = icmp slt i32 %744, 0
  %747 = select i1 %87, i1 true, i1 %746
  br i1 %747, label %748, label %749
748:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %891
749:
  %750 = mul nsw i64 %20, %745
  %751 = select i1 %740, i64 %17, i64 0
  %752 = getelementptr i32, ptr %16, i64 %657
  %753 = getelementptr i32, ptr %752, i64 %751
  %754 = load i32, ptr %753, align 4
  tail call fastcc void @1(ptr null)
  %755 = sext i32 %754 to i64
  %756 = icmp slt i32 %754, 0
  %757 = select i1 %756, i64 %19, i64 0
  %758 = add i64 %757, %755
  %759 = mul i64 %758, %20
  %760 = getelementptr i32, ptr %847, i64 %759
  %761 = load i32, ptr %760, align 4
  tail call fastcc void @1(ptr null)
  %762 = sext i32 %761 to i64
  %763 = add nsw i64 %750, %762
  br label %891
764:
  %765 = getelementptr i32, ptr %8, i64 %892
  %766 = load i32, ptr %765, align 4
  %767 = load i32, ptr %850, align 4
  %768 = icmp eq i32 %766, %767
  br i1 %768, label %769, label %775
769:
  %770 = getelementptr i32, ptr %10, i64 %892
  %771 = load i32, ptr %770, align 4
  %772 = load i32, ptr %852, align 4
  %773 = icmp eq i32 %771, %772
  %774 = zext i1 %773 to i64
  br label %775
775:
  %776 = phi i64 [ %774, %769 ], [ 0, %764 ], [ 0, %891 ]
  store i64 %776, ptr %707, align 8
  br label %807
777:
  %778 = icmp eq i64 %559, 0
  br i1 %778, label %779, label %781
779:
  %780 = load i64, ptr %90, align 8
  br label %781
781:
  %782 = phi i64 [ %780, %779 ], [ %560, %777 ]
  %783 = icmp slt i64 %782, 1
  br i1 %783, label %802, label %784
784:
  %785 = select i1 %778, i64 56, i64 64
  %786 = getelementptr i8, ptr %42, i64 %785
  br label %894
787:
  %788 = getelementptr i8, ptr %905, i64 48
  %789 = load i64, ptr %788, align 8
  %790 = icmp eq i64 %789, 0
  br i1 %790, label %791, label %799
791:
  %792 = icmp slt i64 %895, 0
  %793 = select i1 %792, i64 %43, i64 0
  %794 = add i64 %793, %895
  %795 = mul i64 %794, %44
  %796 = getelementptr i64, ptr %42, i64 %795
  %797 = getelementptr i8, ptr %796, i64 64
  store i64 %900, ptr %797, align 8
  %798 = add nsw i64 %895, 1
  br label %799
799:
  %800 = phi i64 [ %895, %787 ], [ %798, %791 ], [ %895, %894 ]
  %801 = icmp eq i64 %897, %782
  br i1 %801, label %802, label %894
802:
  %803 = phi i64 [ 0, %781 ], [ %800, %799 ]
  %804 = icmp ne i64 %803, 0
  %805 = select i1 %804, i1 true, i1 %100
  br i1 %805, label %558, label %806
806:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %915
807:
  %808 = phi i64 [ %657, %656 ], [ %657, %775 ], [ %854, %860 ], [ %657, %703 ], [ %657, %714 ]
  %809 = icmp samesign ugt i64 %855, 1
  br i1 %809, label %853, label %777
810:
  %811 = phi i64 [ %823, %815 ], [ 0, %563 ]
  %812 = phi i64 [ %825, %815 ], [ 0, %563 ]
  %813 = load i64, ptr %91, align 8
  %814 = icmp slt i64 %811, %813
  br i1 %814, label %575, label %568
815:
  %816 = sdiv i64 %567, %20
  %817 = srem i64 %567, %20
  %818 = xor i64 %817, %20
  %819 = icmp slt i64 %818, 0
  %820 = icmp ne i64 %817, 0
  %821 = and i1 %820, %819
  %822 = sext i1 %821 to i64
  %823 = add nsw i64 %816, %822
  %824 = select i1 %821, i64 %20, i64 0
  %825 = add i64 %824, %817
  br label %810
826:
  %827 = mul nsw i64 %605, %589
  %828 = icmp sgt i64 %604, 0
  %829 = icmp sgt i64 %589, 0
  %830 = icmp slt i64 %827, 1
  %831 = xor i1 %828, %830
  %832 = and i1 %829, %831
  br i1 %832, label %833, label %777
833:
  %834 = getelementptr i32, ptr %10, i64 %567
  %835 = getelementptr i32, ptr %8, i64 %567
  %836 = getelementptr i32, ptr %18, i64 %812
  %837 = getelementptr i64, ptr %12, i64 %811
  %838 = icmp slt i64 %811, 0
  %839 = select i1 %838, i64 %13, i64 0
  %840 = getelementptr i64, ptr %837, i64 %839
  %841 = load i64, ptr %840, align 8
  %842 = add nsw i64 %841, -1
  %843 = load i64, ptr %95, align 8
  %844 = icmp slt i64 %603, 1
  %845 = icmp slt i64 %812, 0
  %846 = select i1 %845, i64 %20, i64 0
  %847 = getelementptr i32, ptr %836, i64 %846
  %848 = icmp slt i32 %566, 0
  %849 = select i1 %848, i64 %9, i64 0
  %850 = getelementptr i32, ptr %835, i64 %849
  %851 = select i1 %848, i64 %11, i64 0
  %852 = getelementptr i32, ptr %834, i64 %851
  br label %853
853:
  %854 = phi i64 [ %842, %833 ], [ %808, %807 ]
  %855 = phi i64 [ %589, %833 ], [ %857, %807 ]
  %856 = phi i64 [ %843, %833 ], [ %858, %807 ]
  %857 = add nsw i64 %855, -1
  %858 = add i64 %856, %605
  %859 = load i64, ptr %96, align 8
  br i1 %550, label %607, label %634
860:
  %861 = phi i64 [ %616, %607 ], [ %645, %643 ], [ %655, %646 ], [ %630, %617 ]
  %862 = icmp eq i64 %861, 0
  br i1 %862, label %807, label %656
863:
  %864 = phi i64 [ %669, %664 ], [ %889, %872 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %865 = icmp slt i64 %864, 0
  %866 = select i1 %865, i64 %43, i64 0
  %867 = add i64 %866, %864
  %868 = mul i64 %867, %44
  %869 = getelementptr i64, ptr %42, i64 %868
  %870 = load i64, ptr %869, align 8
  %871 = icmp eq i64 %870, %548
  br i1 %871, label %675, label %670
872:
  %873 = phi i64 [ %889, %872 ], [ %669, %664 ]
  %874 = phi i64 [ %875, %872 ], [ 0, %664 ]
  %875 = add nuw nsw i64 %874, 1
  %876 = getelementptr i32, ptr %78, i64 %874
  %877 = load i32, ptr %876, align 4
  %878 = sext i32 %877 to i64
  %879 = icmp slt i64 %873, 0
  %880 = select i1 %879, i64 %46, i64 0
  %881 = add i64 %880, %873
  %882 = icmp slt i32 %877, 0
  %883 = select i1 %882, i64 %47, i64 0
  %884 = mul i64 %881, %47
  %885 = getelementptr i32, ptr %45, i64 %884
  %886 = getelementptr i32, ptr %885, i64 %883
  %887 = getelementptr i32, ptr %886, i64 %878
  %888 = load i32, ptr %887, align 4
  %889 = sext i32 %888 to i64
  %890 = icmp eq i64 %603, %875
  br i1 %890, label %863, label %872
891:
  %892 = phi i64 [ %745, %748 ], [ %763, %749 ]
  %893 = icmp sgt i64 %892, -1
  br i1 %893, label %764, label %775
894:
  %895 = phi i64 [ %800, %799 ], [ 0, %784 ]
  %896 = phi i64 [ %897, %799 ], [ 0, %784 ]
  %897 = add nuw nsw i64 %896, 1
  %898 = mul i64 %896, %44
  %899 = getelementptr i64, ptr %786, i64 %898
  %900 = load i64, ptr %899, align 8
  %901 = icmp slt i64 %900, 0
  %902 = select i1 %901, i64 %43, i64 0
  %903 = add i64 %902, %900
  %904 = mul i64 %903, %44
  %905 = getelementptr i64, ptr %42, i64 %904
  %906 = getelementptr i8, ptr %905, i64 40
  %907 = load i64, ptr %906, align 8
  %908 = getelementptr i8, ptr %905, i64 24
  %909 = load i64, ptr %908, align 8
  %910 = mul nsw i64 %909, %564
  %911 = icmp eq i64 %907, %910
  br i1 %911, label %787, label %799
912:
  ret void
913:
  %914 = phi i64 [ -1, %584 ], [ -2, %592 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %914, ptr %0, align 8
  br label %912
915:
  %916 = phi i64 [ 0, %806 ], [ %560, %558 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %916, ptr %101, align 8
  tail call fastcc void @1(ptr null)
  %917 = load i64, ptr %101, align 8
  %918 = icmp eq i64 %917, 0
  br i1 %918, label %919, label %1159
919:
  %920 = load i64, ptr %90, align 8
  %921 = icmp slt i64 %920, 1
  br i1 %921, label %1154, label %1220
922:
  %923 = getelementptr i8, ptr %1232, i64 48
  %924 = load i64, ptr %923, align 8
  %925 = icmp eq i64 %924, 0
  br label %926
926:
  %927 = phi i1 [ %925, %922 ], [ false, %1220 ]
  %928 = or i1 %1221, %927
  %929 = icmp eq i64 %920, %1223
  br i1 %929, label %930, label %1220
930:
  br i1 %928, label %931, label %1154
931:
  store i64 0, ptr %57, align 8
  store i64 0, ptr %58, align 8
  store i64 0, ptr %59, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %932 = load i64, ptr %2, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %933 = icmp sgt i64 %932, 3
  %934 = and i64 %932, 2
  %935 = icmp eq i64 %934, 0
  %936 = and i64 %932, 1
  %937 = icmp eq i64 %936, 0
  %938 = shl nsw i64 %932, 3
  %939 = add i64 %938, -32
  %940 = icmp eq i64 %932, 4
  br label %1049
941:
  %942 = phi i64 [ %943, %941 ], [ 0, %1056 ]
  %943 = add nuw nsw i64 %942, 1
  %944 = getelementptr i64, ptr %4, i64 %942
  %945 = getelementptr i8, ptr %944, i64 16
  %946 = load i64, ptr %945, align 8
  %947 = icmp slt i64 %1057, %946
  br i1 %947, label %948, label %941
948:
  %949 = phi i64 [ 0, %1056 ], [ %943, %941 ]
  %950 = mul i64 %949, %3
  %951 = getelementptr i64, ptr %2, i64 %950
  tail call fastcc void @0(ptr null)
  %952 = getelementptr i64, ptr %4, i64 %949
  %953 = load i64, ptr %952, align 8
  %954 = sub nsw i64 %1057, %953
  store i64 0, ptr %57, align 8
  call fastcc void @3(ptr %57, ptr readonly %951, ptr readonly %5, i64 %954)
  %955 = load i64, ptr %57, align 8
  tail call fastcc void @1(ptr null)
  br i1 %69, label %956, label %963
956:
  %957 = icmp slt i32 %1054, 0
  %958 = select i1 %957, i64 %38, i64 0
  %959 = add i64 %958, %1055
  %960 = mul i64 %959, %39
  %961 = getelementptr i8, ptr %37, i64 %960
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %58, align 8
  call fastcc void @5(ptr %58, ptr readonly %961, i64 %93, ptr %76, i64 %52, ptr %78, i64 %52)
  %962 = load i64, ptr %58, align 8
  tail call fastcc void @1(ptr null)
  br label %963
963:
  %964 = phi i64 [ %962, %956 ], [ %1050, %948 ]
  %965 = load i64, ptr %94, align 8
  %966 = shl nsw i64 %965, 3
  %967 = icmp eq i64 %965, 0
  br i1 %967, label %1236, label %1069
968:
  %969 = load i64, ptr %96, align 8
  br i1 %933, label %970, label %997
970:
  %971 = add i64 %1082, %939
  %972 = add i64 %969, %939
  %973 = inttoptr i64 %971 to ptr
  %974 = load <4 x i64>, ptr %973, align 8
  %975 = inttoptr i64 %972 to ptr
  %976 = load <4 x i64>, ptr %975, align 8
  %977 = icmp ne <4 x i64> %974, %976
  %978 = bitcast <4 x i1> %977 to i4
  %979 = zext i4 %978 to i64
  br i1 %940, label %1091, label %980
980:
  %981 = phi i64 [ %994, %980 ], [ 0, %970 ]
  %982 = phi i64 [ %993, %980 ], [ %979, %970 ]
  %983 = shl nsw i64 %981, 3
  %984 = add nsw i64 %983, %1082
  %985 = add nsw i64 %983, %969
  %986 = inttoptr i64 %984 to ptr
  %987 = load <4 x i64>, ptr %986, align 8
  %988 = inttoptr i64 %985 to ptr
  %989 = load <4 x i64>, ptr %988, align 8
  %990 = icmp ne <4 x i64> %987, %989
  %991 = bitcast <4 x i1> %990 to i4
  %992 = zext i4 %991 to i64
  %993 = or i64 %982, %992
  %994 = add nuw nsw i64 %981, 4
  %995 = add nuw nsw i64 %981, 8
  %996 = icmp slt i64 %995, %932
  br i1 %996, label %980, label %1091
997:
  br i1 %935, label %1006, label %998
998:
  %999 = inttoptr i64 %1082 to ptr
  %1000 = load <2 x i64>, ptr %999, align 8
  %1001 = inttoptr i64 %969 to ptr
  %1002 = load <2 x i64>, ptr %1001, align 8
  %1003 = icmp ne <2 x i64> %1000, %1002
  %1004 = bitcast <2 x i1> %1003 to i2
  %1005 = zext i2 %1004 to i64
  br label %1006
1006:
  %1007 = phi i64 [ 16, %998 ], [ 0, %997 ]
  %1008 = phi i64 [ %1005, %998 ], [ 0, %997 ]
  br i1 %937, label %1091, label %1009
1009:
  %1010 = add i64 %1007, %1082
  %1011 = inttoptr i64 %1010 to ptr
  %1012 = load i64, ptr %1011, align 8
  %1013 = add i64 %1007, %969
  %1014 = inttoptr i64 %1013 to ptr
  %1015 = load i64, ptr %1014, align 8
  %1016 = icmp ne i64 %1012, %1015
  %1017 = zext i1 %1016 to i64
  %1018 = or i64 %1008, %1017
  br label %1091
1019:
  %1020 = load i64, ptr %98, align 8
  %1021 = shl nsw i64 %1020, 3
  %1022 = add nsw i64 %1021, %1082
  %1023 = load i64, ptr %99, align 8
  store i64 0, ptr %59, align 8
  call fastcc void @4(ptr %59, i64 %1022, i64 %1023, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %31)
  %1024 = load i64, ptr %59, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %1078, label %1094, label %1104
1025:
  %1026 = phi i1 [ %1153, %1147 ], [ %1080, %1091 ], [ %1080, %1079 ]
  %1027 = icmp samesign ugt i64 %1081, 1
  br i1 %1027, label %1079, label %1028
1028:
  %1029 = select i1 %1026, i32 -1, i32 %29
  %1030 = icmp slt i32 %1054, 0
  %1031 = select i1 %1030, i64 %9, i64 0
  %1032 = getelementptr i32, ptr %8, i64 %1031
  %1033 = getelementptr i32, ptr %1032, i64 %1055
  store i32 %1029, ptr %1033, align 4
  br i1 %1026, label %1047, label %1039
1034:
  %1035 = icmp slt i32 %1054, 0
  %1036 = select i1 %1035, i64 %9, i64 0
  %1037 = getelementptr i32, ptr %8, i64 %1036
  %1038 = getelementptr i32, ptr %1037, i64 %1055
  store i32 %29, ptr %1038, align 4
  br label %1039
1039:
  %1040 = load i64, ptr %103, align 8
  %1041 = icmp slt i64 %1040, 0
  %1042 = select i1 %1041, i64 %54, i64 0
  %1043 = getelementptr i32, ptr %53, i64 %1040
  %1044 = getelementptr i32, ptr %1043, i64 %1042
  store i32 %1054, ptr %1044, align 4
  %1045 = load i64, ptr %103, align 8
  %1046 = add nsw i64 %1045, 1
  store i64 %1046, ptr %103, align 8
  br label %1047
1047:
  %1048 = icmp eq i64 %1182, %1052
  br i1 %1048, label %1237, label %1049
1049:
  %1050 = phi i64 [ 0, %931 ], [ %964, %1047 ]
  %1051 = phi i64 [ 0, %931 ], [ %1052, %1047 ]
  %1052 = add nuw nsw i64 %1051, 1
  %1053 = getelementptr i32, ptr %1184, i64 %1051
  %1054 = load i32, ptr %1053, align 4
  %1055 = sext i32 %1054 to i64
  br i1 %86, label %1056, label %1060
1056:
  %1057 = phi i64 [ %1068, %1060 ], [ 0, %1049 ]
  %1058 = load i64, ptr %91, align 8
  %1059 = icmp slt i64 %1057, %1058
  br i1 %1059, label %948, label %941
1060:
  %1061 = sdiv i64 %1055, %20
  %1062 = srem i64 %1055, %20
  %1063 = xor i64 %1062, %20
  %1064 = icmp slt i64 %1063, 0
  %1065 = icmp ne i64 %1062, 0
  %1066 = and i1 %1065, %1064
  %1067 = sext i1 %1066 to i64
  %1068 = add nsw i64 %1061, %1067
  br label %1056
1069:
  %1070 = mul nsw i64 %966, %955
  %1071 = icmp sgt i64 %965, 0
  %1072 = icmp sgt i64 %955, 0
  %1073 = icmp slt i64 %1070, 1
  %1074 = xor i1 %1071, %1073
  %1075 = select i1 %1074, i1 %1072, i1 false
  br i1 %1075, label %1076, label %1034
1076:
  %1077 = load i64, ptr %95, align 8
  %1078 = icmp slt i64 %964, 1
  br label %1079
1079:
  %1080 = phi i1 [ false, %1076 ], [ %1026, %1025 ]
  %1081 = phi i64 [ %955, %1076 ], [ %1083, %1025 ]
  %1082 = phi i64 [ %1077, %1076 ], [ %1084, %1025 ]
  %1083 = add nsw i64 %1081, -1
  %1084 = add i64 %1082, %966
  %1085 = load i64, ptr %97, align 8
  %1086 = shl i64 %1085, 3
  %1087 = add i64 %1086, %1082
  %1088 = inttoptr i64 %1087 to ptr
  %1089 = load i64, ptr %1088, align 8
  %1090 = icmp eq i64 %1089, 2
  br i1 %1090, label %968, label %1025
1091:
  %1092 = phi i64 [ %979, %970 ], [ %1008, %1006 ], [ %1018, %1009 ], [ %993, %980 ]
  %1093 = icmp eq i64 %1092, 0
  br i1 %1093, label %1025, label %1019
1094:
  %1095 = phi i64 [ %1024, %1019 ], [ %1121, %1104 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %1096 = icmp slt i64 %1095, 0
  %1097 = select i1 %1096, i64 %43, i64 0
  %1098 = add i64 %1097, %1095
  %1099 = mul i64 %1098, %44
  %1100 = getelementptr i64, ptr %42, i64 %1099
  %1101 = getelementptr i8, ptr %1100, i64 8
  %1102 = load i64, ptr %1101, align 8
  %1103 = icmp eq i64 %1102, %1095
  br i1 %1103, label %1147, label %1123
1104:
  %1105 = phi i64 [ %1121, %1104 ], [ %1024, %1019 ]
  %1106 = phi i64 [ %1107, %1104 ], [ 0, %1019 ]
  %1107 = add nuw nsw i64 %1106, 1
  %1108 = getelementptr i32, ptr %78, i64 %1106
  %1109 = load i32, ptr %1108, align 4
  %1110 = sext i32 %1109 to i64
  %1111 = icmp slt i64 %1105, 0
  %1112 = select i1 %1111, i64 %46, i64 0
  %1113 = add i64 %1112, %1105
  %1114 = icmp slt i32 %1109, 0
  %1115 = select i1 %1114, i64 %47, i64 0
  %1116 = mul i64 %1113, %47
  %1117 = getelementptr i32, ptr %45, i64 %1116
  %1118 = getelementptr i32, ptr %1117, i64 %1115
  %1119 = getelementptr i32, ptr %1118, i64 %1110
  %1120 = load i32, ptr %1119, align 4
  %1121 = sext i32 %1120 to i64
  %1122 = icmp eq i64 %964, %1107
  br i1 %1122, label %1094, label %1104
1123:
  %1124 = phi i64 [ %1138, %1123 ], [ %1095, %1094 ]
  %1125 = icmp slt i64 %1124, 0
  %1126 = select i1 %1125, i64 %43, i64 0
  %1127 = add i64 %1126, %1124
  %1128 = mul i64 %1127, %44
  %1129 = getelementptr i64, ptr %42, i64 %1128
  %1130 = getelementptr i8, ptr %1129, i64 8
  %1131 = load i64, ptr %1130, align 8
  %1132 = icmp slt i64 %1131, 0
  %1133 = select i1 %1132, i64 %43, i64 0
  %1134 = add i64 %1133, %1131
  %1135 = mul i64 %1134, %44
  %1136 = getelementptr i64, ptr %42, i64 %1135
  %1137 = getelementptr i8, ptr %1136, i64 8
  %1138 = load i64, ptr %1137, align 8
  store i64 %1138, ptr %1130, align 8
  %1139 = icmp slt i64 %1138, 0
  %1140 = select i1 %1139, i64 %43, i64 0
  %1141 = add i64 %1140, %1138
  %1142 = mul i64 %1141, %44
  %1143 = getelementptr i64, ptr %42, i64 %1142
  %1144 = getelementptr i8, ptr %1143, i64 8
  %1145 = load i64, ptr %1144, align 8
  %1146 = icmp eq i64 %1145, %1138
  br i1 %1146, label %1147, label %1123
1147:
  %1148 = phi i64 [ %1099, %1094 ], [ %1142, %1123 ]
  tail call fastcc void @1(ptr null)
  %1149 = getelementptr i64, ptr %42, i64 %1148
  %1150 = getelementptr i8, ptr %1149, i64 48
  %1151 = load i64, ptr %1150, align 8
  %1152 = icmp eq i64 %1151, 0
  %1153 = or i1 %1080, %1152
  br label %1025
1154:
  %1155 = load i64, ptr %102, align 8
  %1156 = add nsw i64 %1155, 1
  store i64 %1156, ptr %102, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1157 = tail call i64 @llvm.smax.i64(i64 %1182, i64 1)
  br label %1238
1158:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 0, ptr %0, align 8
  br label %912
1159:
  tail call fastcc void @1(ptr null)
  %1160 = icmp sgt i64 %1163, 1
  br i1 %1160, label %1161, label %1158
1161:
  %1162 = phi i64 [ %64, %67 ], [ %1165, %1159 ]
  %1163 = phi i64 [ %65, %67 ], [ %1164, %1159 ]
  %1164 = add nsw i64 %1163, -1
  %1165 = add i64 %1162, 1
  store i64 %1162, ptr %55, align 8
  %1166 = icmp slt i64 %1162, -1
  %1167 = select i1 %1166, i64 %27, i64 0
  %1168 = getelementptr i64, ptr %26, i64 %1162
  %1169 = getelementptr i8, ptr %1168, i64 8
  %1170 = getelementptr i64, ptr %1169, i64 %1167
  %1171 = load i64, ptr %1170, align 8
  %1172 = icmp slt i64 %1162, 0
  %1173 = select i1 %1172, i64 %27, i64 0
  %1174 = getelementptr i64, ptr %1168, i64 %1173
  %1175 = load i64, ptr %1174, align 8
  %1176 = icmp slt i64 %1175, 0
  %1177 = select i1 %1176, i64 %25, i64 0
  %1178 = add i64 %1177, %1175
  %1179 = icmp slt i64 %1178, 0
  br i1 %1179, label %1186, label %1187
1180:
  %1181 = phi i64 [ %25, %1201 ], [ %1199, %1198 ]
  %1182 = sub i64 %1181, %1192
  %1183 = tail call i64 @llvm.smax.i64(i64 %1182, i64 0)
  %1184 = getelementptr i32, ptr %24, i64 %1192
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1185 = icmp sgt i64 %1182, 0
  br i1 %1185, label %1202, label %105
1186:
  br label %1187
1187:
  %1188 = phi i64 [ 0, %1186 ], [ %1178, %1161 ]
  %1189 = icmp slt i64 %1178, %25
  br i1 %1189, label %1191, label %1190
1190:
  br label %1191
1191:
  %1192 = phi i64 [ %25, %1190 ], [ %1188, %1187 ]
  %1193 = icmp slt i64 %1171, 0
  %1194 = select i1 %1193, i64 %25, i64 0
  %1195 = add i64 %1194, %1171
  %1196 = icmp slt i64 %1195, 0
  br i1 %1196, label %1197, label %1198
1197:
  br label %1198
1198:
  %1199 = phi i64 [ 0, %1197 ], [ %1195, %1191 ]
  %1200 = icmp slt i64 %1195, %25
  br i1 %1200, label %1180, label %1201
1201:
  br label %1180
1202:
  %1203 = phi i1 [ %1217, %1202 ], [ false, %1180 ]
  %1204 = phi i64 [ %1208, %1202 ], [ 0, %1180 ]
  %1205 = shl i64 %1204, 2
  %1206 = getelementptr i8, ptr %1184, i64 %1205
  %1207 = load i32, ptr %1206, align 4
  %1208 = add nuw nsw i64 %1204, 1
  %1209 = sext i32 %1207 to i64
  %1210 = icmp slt i32 %1207, 0
  %1211 = select i1 %1210, i64 %7, i64 0
  %1212 = getelementptr i8, ptr %6, i64 %1209
  %1213 = getelementptr i8, ptr %1212, i64 %1211
  %1214 = load i8, ptr %1213, align 1
  %1215 = and i8 %1214, 4
  %1216 = icmp ne i8 %1215, 0
  %1217 = or i1 %1203, %1216
  %1218 = icmp eq i64 %1208, %1182
  br i1 %1218, label %104, label %1202
1219:
  store ptr null, ptr %1, align 8
  br label %912
1220:
  %1221 = phi i1 [ %928, %926 ], [ false, %919 ]
  %1222 = phi i64 [ %1223, %926 ], [ 0, %919 ]
  %1223 = add nuw nsw i64 %1222, 1
  %1224 = mul i64 %1222, %44
  %1225 = getelementptr i64, ptr %42, i64 %1224
  %1226 = getelementptr i8, ptr %1225, i64 56
  %1227 = load i64, ptr %1226, align 8
  %1228 = icmp slt i64 %1227, 0
  %1229 = select i1 %1228, i64 %43, i64 0
  %1230 = add i64 %1229, %1227
  %1231 = mul i64 %1230, %44
  %1232 = getelementptr i64, ptr %42, i64 %1231
  %1233 = getelementptr i8, ptr %1232, i64 32
  %1234 = load i64, ptr %1233, align 8
  %1235 = icmp eq i64 %1234, 2
  br i1 %1235, label %922, label %926
1236:
  store ptr null, ptr %1, align 8
  br label %912
1237:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %1159
1238:
  %1239 = phi i64 [ %1243, %1238 ], [ 0, %1154 ]
  %1240 = shl i64 %1239, 2
  %1241 = getelementptr i8, ptr %1184, i64 %1240
  %1242 = load i32, ptr %1241, align 4
  %1243 = add nuw nsw i64 %1239, 1
  %1244 = sext i32 %1242 to i64
  %1245 = icmp slt i32 %1242, 0
  %1246 = select i1 %1245, i64 %7, i64 0
  %1247 = getelementptr i8, ptr %6, i64 %1244
  %1248 = getelementptr i8, ptr %1247, i64 %1246
  %1249 = load i8, ptr %1248, align 1
  %1250 = or i8 %1249, 16
  store i8 %1250, ptr %1248, align 1
  %1251 = load i64, ptr %102, align 8
  %1252 = select i1 %1245, i64 %9, i64 0
  %1253 = getelementptr i32, ptr %8, i64 %1244
  %1254 = getelementptr i32, ptr %1253, i64 %1252
  %1255 = trunc i64 %1251 to i32
  %1256 = xor i32 %1255, -1
  store i32 %1256, ptr %1254, align 4
  %1257 = icmp eq i64 %1243, %1157
  br i1 %1257, label %1159, label %1238
}
define internal fastcc void @3(ptr noalias nonnull writeonly %0, ptr readonly %1, ptr readonly %2, i64 %3) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %5 = getelementptr i8, ptr %1, i64 80
  %6 = load i64, ptr %5, align 8
  %7 = load i64, ptr %1, align 8
  %8 = shl i64 %3, 3
  %9 = mul i64 %8, %7
  %10 = add nsw i64 %9, %6
  %11 = getelementptr i8, ptr %2, i64 8
  %12 = load i64, ptr %11, align 8
  %13 = icmp sgt i64 %7, 3
  br i1 %13, label %14, label %25
14:
  %15 = phi i64 [ %22, %14 ], [ 0, %4 ]
  %16 = shl nsw i64 %15, 3
  %17 = add nsw i64 %16, %10
  %18 = add nsw i64 %16, %12
  %19 = inttoptr i64 %18 to ptr
  %20 = inttoptr i64 %17 to ptr
  %21 = load <4 x i64>, ptr %20, align 8
  store <4 x i64> %21, ptr %19, align 8
  %22 = add nuw nsw i64 %15, 4
  %23 = add nuw nsw i64 %15, 8
  %24 = icmp sgt i64 %23, %7
  br i1 %24, label %25, label %14
25:
  %26 = phi i64 [ 0, %4 ], [ %22, %14 ]
  %27 = and i64 %7, 2
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %37, label %29
29:
  %30 = shl nsw i64 %26, 3
  %31 = add nsw i64 %30, %10
  %32 = add nsw i64 %30, %12
  %33 = inttoptr i64 %32 to ptr
  %34 = inttoptr i64 %31 to ptr
  %35 = load <2 x i64>, ptr %34, align 8
  store <2 x i64> %35, ptr %33, align 8
  %36 = add nsw i64 %26, 2
  br label %37
37:
  %38 = phi i64 [ %36, %29 ], [ %26, %25 ]
  %39 = and i64 %7, 1
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %48, label %41
41:
  %42 = shl i64 %38, 3
  %43 = add i64 %42, %10
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %42, %12
  %47 = inttoptr i64 %46 to ptr
  store i64 %45, ptr %47, align 8
  br label %48
48:
  tail call fastcc void @1(ptr null)
  %49 = getelementptr i8, ptr %2, i64 40
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, 8
  %52 = inttoptr i64 %51 to ptr
  store i64 0, ptr %52, align 8
  %53 = load i64, ptr %2, align 8
  %54 = load i64, ptr %11, align 8
  %55 = getelementptr i8, ptr %2, i64 16
  %56 = load i64, ptr %55, align 8
  %57 = getelementptr i8, ptr %2, i64 24
  %58 = load i64, ptr %57, align 8
  %59 = getelementptr i8, ptr %2, i64 32
  %60 = load i64, ptr %59, align 8
  %61 = load i64, ptr %49, align 8
  tail call fastcc void @1(ptr null)
  %62 = inttoptr i64 %53 to ptr
  %63 = tail call i64 %62(i64 %54, i64 %56, i64 %58, i64 %60, i64 %61)
  store i64 %63, ptr %0, align 8
  ret void
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, ptr %3, i64 %4, i64 %5, ptr %6, i64 %7, i64 %8) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %10 = icmp slt i64 %2, 1
  br i1 %10, label %11, label %68
11:
  %12 = phi i64 [ 0, %9 ], [ %79, %68 ]
  %13 = add nsw i64 %7, -1
  %14 = and i64 %12, %13
  %15 = icmp slt i64 %14, 0
  %16 = select i1 %15, i64 %7, i64 0
  %17 = getelementptr i64, ptr %6, i64 %14
  %18 = getelementptr i64, ptr %17, i64 %16
  %19 = load i64, ptr %18, align 8
  %20 = icmp eq i64 %19, 0
  br i1 %20, label %48, label %21
21:
  %22 = phi i64 [ %41, %39 ], [ %14, %11 ]
  %23 = icmp slt i64 %22, 0
  %24 = select i1 %23, i64 %7, i64 0
  %25 = getelementptr i64, ptr %6, i64 %22
  %26 = getelementptr i64, ptr %25, i64 %24
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, -1
  br i1 %10, label %38, label %29
29:
  %30 = icmp sgt i64 %27, 0
  %31 = select i1 %30, i64 0, i64 %4
  %32 = add i64 %31, %28
  %33 = mul i64 %32, %5
  %34 = getelementptr i64, ptr %3, i64 %33
  br label %81
35:
  br i1 %92, label %38, label %39
36:
  %37 = phi i64 [ %8, %61 ], [ -1, %60 ], [ %28, %38 ]
  tail call fastcc void @1(ptr null)
  store i64 %37, ptr %0, align 8
  ret void
38:
  tail call fastcc void @1(ptr null)
  br label %36
39:
  %40 = add nsw i64 %22, 1
  %41 = and i64 %40, %13
  %42 = icmp slt i64 %41, 0
  %43 = select i1 %42, i64 %7, i64 0
  %44 = getelementptr i64, ptr %6, i64 %41
  %45 = getelementptr i64, ptr %44, i64 %43
  %46 = load i64, ptr %45, align 8
  %47 = icmp eq i64 %46, 0
  br i1 %47, label %50, label %21
48:
  %49 = icmp eq i64 %8, %4
  br i1 %49, label %60, label %52
50:
  %51 = icmp eq i64 %8, %4
  br i1 %51, label %60, label %53
52:
  br i1 %10, label %61, label %53
53:
  %54 = phi i64 [ %14, %52 ], [ %41, %50 ]
  %55 = icmp slt i64 %8, 0
  %56 = select i1 %55, i64 %4, i64 0
  %57 = add i64 %56, %8
  %58 = mul i64 %57, %5
  %59 = getelementptr i64, ptr %3, i64 %58
  br label %94
60:
  tail call fastcc void @1(ptr null)
  br label %36
61:
  %62 = phi i64 [ %14, %52 ], [ %54, %94 ]
  tail call fastcc void @1(ptr null)
  %63 = add nsw i64 %8, 1
  %64 = icmp slt i64 %62, 0
  %65 = select i1 %64, i64 %7, i64 0
  %66 = getelementptr i64, ptr %6, i64 %62
  %67 = getelementptr i64, ptr %66, i64 %65
  store i64 %63, ptr %67, align 8
  br label %36
68:
  %69 = phi i64 [ %79, %68 ], [ 0, %9 ]
  %70 = phi i64 [ %71, %68 ], [ 0, %9 ]
  %71 = add nuw nsw i64 %70, 1
  %72 = shl i64 %70, 3
  %73 = add i64 %72, %1
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = xor i64 %75, %69
  %77 = mul i64 %76, -7046029254386353131
  %78 = lshr i64 %77, 29
  %79 = xor i64 %78, %77
  %80 = icmp eq i64 %2, %71
  br i1 %80, label %11, label %68
81:
  %82 = phi i1 [ true, %29 ], [ %92, %81 ]
  %83 = phi i64 [ 0, %29 ], [ %84, %81 ]
  %84 = add nuw nsw i64 %83, 1
  %85 = getelementptr i64, ptr %34, i64 %83
  %86 = load i64, ptr %85, align 8
  %87 = shl i64 %83, 3
  %88 = add i64 %87, %1
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = icmp eq i64 %86, %90
  %92 = and i1 %82, %91
  %93 = icmp eq i64 %2, %84
  br i1 %93, label %35, label %81
94:
  %95 = phi i64 [ 0, %53 ], [ %96, %94 ]
  %96 = add nuw nsw i64 %95, 1
  %97 = shl i64 %95, 3
  %98 = add i64 %97, %1
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = getelementptr i64, ptr %59, i64 %95
  store i64 %100, ptr %101, align 8
  %102 = icmp eq i64 %2, %96
  br i1 %102, label %61, label %94
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, ptr %3, i64 %4, ptr writeonly %5, i64 %6) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %8 = icmp slt i64 %2, 1
  br i1 %8, label %9, label %55
9:
  tail call fastcc void @1(ptr null)
  %10 = add i64 %2, -1
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %53, label %12
12:
  %13 = phi i64 [ %51, %50 ], [ 0, %9 ]
  %14 = phi i64 [ %15, %50 ], [ 1, %9 ]
  %15 = add nuw i64 %14, 1
  %16 = getelementptr i32, ptr %3, i64 %14
  %17 = getelementptr i8, ptr %16, i64 -4
  %18 = load i32, ptr %17, align 4
  %19 = load i32, ptr %16, align 4
  %20 = icmp sgt i32 %18, %19
  br i1 %20, label %21, label %50
21:
  %22 = phi i64 [ %40, %42 ], [ %13, %12 ]
  %23 = phi i64 [ %29, %42 ], [ %14, %12 ]
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %4, i64 0
  %26 = getelementptr i32, ptr %3, i64 %23
  %27 = getelementptr i32, ptr %26, i64 %25
  %28 = load i32, ptr %27, align 4
  %29 = add nsw i64 %23, -1
  %30 = icmp sgt i64 %23, 0
  %31 = select i1 %30, i64 0, i64 %4
  %32 = getelementptr i32, ptr %3, i64 %29
  %33 = getelementptr i32, ptr %32, i64 %31
  %34 = load i32, ptr %33, align 4
  store i32 %28, ptr %33, align 4
  store i32 %34, ptr %27, align 4
  %35 = icmp slt i64 %22, 0
  %36 = select i1 %35, i64 %6, i64 0
  %37 = getelementptr i32, ptr %5, i64 %22
  %38 = getelementptr i32, ptr %37, i64 %36
  %39 = trunc i64 %29 to i32
  store i32 %39, ptr %38, align 4
  %40 = add nsw i64 %22, 1
  %41 = icmp eq i64 %29, 0
  br i1 %41, label %50, label %42
42:
  %43 = icmp slt i64 %23, 2
  %44 = select i1 %43, i64 %4, i64 0
  %45 = getelementptr i8, ptr %26, i64 -8
  %46 = getelementptr i32, ptr %45, i64 %44
  %47 = load i32, ptr %46, align 4
  %48 = load i32, ptr %33, align 4
  %49 = icmp sgt i32 %47, %48
  br i1 %49, label %21, label %50
50:
  %51 = phi i64 [ %13, %12 ], [ %40, %21 ], [ %40, %42 ]
  %52 = icmp eq i64 %15, %2
  br i1 %52, label %53, label %12
53:
  %54 = phi i64 [ 0, %9 ], [ %51, %50 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %54, ptr %0, align 8
  ret void
55:
  %56 = phi i64 [ %57, %55 ], [ 0, %7 ]
  %57 = add nuw nsw i64 %56, 1
  %58 = getelementptr i8, ptr %1, i64 %56
  %59 = load i8, ptr %58, align 1
  %60 = getelementptr i32, ptr %3, i64 %56
  %61 = zext i8 %59 to i32
  store i32 %61, ptr %60, align 4
  %62 = icmp eq i64 %2, %57
  br i1 %62, label %9, label %55
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, ptr %3, i64 %4, ptr writeonly %5, i64 %6) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %8 = icmp slt i64 %2, 1
  br i1 %8, label %9, label %55
9:
  tail call fastcc void @1(ptr null)
  %10 = add i64 %2, -1
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %53, label %12
12:
  %13 = phi i64 [ %51, %50 ], [ 0, %9 ]
  %14 = phi i64 [ %15, %50 ], [ 1, %9 ]
  %15 = add nuw i64 %14, 1
  %16 = getelementptr i32, ptr %3, i64 %14
  %17 = getelementptr i8, ptr %16, i64 -4
  %18 = load i32, ptr %17, align 4
  %19 = load i32, ptr %16, align 4
  %20 = icmp sgt i32 %18, %19
  br i1 %20, label %21, label %50
21:
  %22 = phi i64 [ %40, %42 ], [ %13, %12 ]
  %23 = phi i64 [ %29, %42 ], [ %14, %12 ]
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %4, i64 0
  %26 = getelementptr i32, ptr %3, i64 %23
  %27 = getelementptr i32, ptr %26, i64 %25
  %28 = load i32, ptr %27, align 4
  %29 = add nsw i64 %23, -1
  %30 = icmp sgt i64 %23, 0
  %31 = select i1 %30, i64 0, i64 %4
  %32 = getelementptr i32, ptr %3, i64 %29
  %33 = getelementptr i32, ptr %32, i64 %31
  %34 = load i32, ptr %33, align 4
  store i32 %28, ptr %33, align 4
  store i32 %34, ptr %27, align 4
  %35 = icmp slt i64 %22, 0
  %36 = select i1 %35, i64 %6, i64 0
  %37 = getelementptr i32, ptr %5, i64 %22
  %38 = getelementptr i32, ptr %37, i64 %36
  %39 = trunc i64 %29 to i32
  store i32 %39, ptr %38, align 4
  %40 = add nsw i64 %22, 1
  %41 = icmp eq i64 %29, 0
  br i1 %41, label %50, label %42
42:
  %43 = icmp slt i64 %23, 2
  %44 = select i1 %43, i64 %4, i64 0
  %45 = getelementptr i8, ptr %26, i64 -8
  %46 = getelementptr i32, ptr %45, i64 %44
  %47 = load i32, ptr %46, align 4
  %48 = load i32, ptr %33, align 4
  %49 = icmp sgt i32 %47, %48
  br i1 %49, label %21, label %50
50:
  %51 = phi i64 [ %13, %12 ], [ %40, %21 ], [ %40, %42 ]
  %52 = icmp eq i64 %15, %2
  br i1 %52, label %53, label %12
53:
  %54 = phi i64 [ 0, %9 ], [ %51, %50 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %54, ptr %0, align 8
  ret void
55:
  %56 = phi i64 [ %57, %55 ], [ 0, %7 ]
  %57 = add nuw nsw i64 %56, 1
  %58 = getelementptr i32, ptr %1, i64 %56
  %59 = load i32, ptr %58, align 4
  %60 = getelementptr i32, ptr %3, i64 %56
  store i32 %59, ptr %60, align 4
  %61 = icmp eq i64 %2, %57
  br i1 %61, label %9, label %55
}
define i64 @sift(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, ptr readonly %5, i64 %6, ptr %7, i64 %8, ptr %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, ptr readonly %19, i64 %20, i64 %21, ptr readonly %22, i64 %23, i64 %24, ptr readonly %25, i64 %26, ptr readonly %27, i64 %28, i64 %29, i64 %30, ptr %31, i64 %32, i64 %33, ptr %34, i64 %35, i64 %36, i64 %37, ptr %38, i64 %39, i64 %40, ptr %41, i64 %42, ptr %43, i64 %44, i64 %45, ptr readonly %46, i64 %47, i64 %48, ptr %49, i64 %50, i64 %51, ptr %52, i64 %53, i64 %54, ptr writeonly %55, i64 %56, ptr %57, i64 %58) nounwind {
  %60 = alloca i64, align 8
  %61 = alloca ptr, align 8
  %62 = trunc i64 %30 to i32
  call fastcc void @2(ptr %60, ptr %61, ptr %0, i64 %2, ptr %3, ptr %5, ptr %7, i64 %8, ptr %9, i64 %10, ptr %11, i64 %12, ptr %13, i64 %14, ptr %15, i64 %16, ptr %17, i64 %18, ptr %19, i64 %20, i64 %21, ptr %22, i64 %23, i64 %24, ptr %25, i64 %26, ptr %27, i64 %28, i64 %29, i32 %62, ptr %31, i64 %32, i64 %33, ptr %34, i64 %35, i64 %36, i64 %37, ptr %38, i64 %39, i64 %40, ptr %41, i64 %42, ptr %43, i64 %44, i64 %45, ptr %46, i64 %47, i64 %48, ptr %49, i64 %50, i64 %51, ptr %52, i64 %54, ptr %55, i64 %56, ptr %57)
  %63 = load i64, ptr %60, align 8
  ret i64 %63
}
define noundef i64 @rename_all(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = alloca i64, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %14 = icmp slt i64 %1, 1
  br i1 %14, label %59, label %15
15:
  %16 = getelementptr i32, ptr %6, i64 %8
  %17 = shl i64 %8, 3
  %18 = getelementptr i8, ptr %6, i64 %17
  %19 = icmp slt i64 %4, 1
  br label %46
20:
  %21 = icmp eq i64 %48, %1
  br i1 %21, label %59, label %46
22:
  %23 = phi i64 [ %57, %56 ], [ %44, %27 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %24 = getelementptr i32, ptr %55, i64 %57
  %25 = trunc i64 %23 to i32
  store i32 %25, ptr %24, align 4
  %26 = icmp eq i64 %4, %58
  br i1 %26, label %20, label %56
27:
  %28 = phi i64 [ %44, %27 ], [ %57, %56 ]
  %29 = phi i64 [ %30, %27 ], [ 0, %56 ]
  %30 = add nuw nsw i64 %29, 1
  %31 = getelementptr i32, ptr %18, i64 %29
  %32 = load i32, ptr %31, align 4
  %33 = sext i32 %32 to i64
  %34 = icmp slt i64 %28, 0
  %35 = select i1 %34, i64 %4, i64 0
  %36 = add i64 %35, %28
  %37 = icmp slt i32 %32, 0
  %38 = select i1 %37, i64 %5, i64 0
  %39 = mul i64 %36, %5
  %40 = getelementptr i32, ptr %3, i64 %39
  %41 = getelementptr i32, ptr %40, i64 %38
  %42 = getelementptr i32, ptr %41, i64 %33
  %43 = load i32, ptr %42, align 4
  %44 = sext i32 %43 to i64
  %45 = icmp eq i64 %51, %30
  br i1 %45, label %22, label %27
46:
  %47 = phi i64 [ 0, %15 ], [ %48, %20 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = mul i64 %47, %2
  %50 = getelementptr i32, ptr %0, i64 %49
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %13, align 8
  call fastcc void @6(ptr %13, ptr readonly %50, i64 %2, ptr %16, i64 %8, ptr %18, i64 %8)
  %51 = load i64, ptr %13, align 8
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %19, label %20, label %52
52:
  %53 = icmp slt i64 %51, 1
  %54 = mul i64 %47, %11
  %55 = getelementptr i32, ptr %9, i64 %54
  br label %56
56:
  %57 = phi i64 [ 0, %52 ], [ %58, %22 ]
  %58 = add nuw nsw i64 %57, 1
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %53, label %22, label %27
59:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 0
}
define i64 @nearest(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr %15, i64 %16, ptr %17, i64 %18, ptr writeonly %19, i64 %20) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %22 = icmp sgt i64 %14, 0
  br i1 %22, label %23, label %242
23:
  %24 = icmp eq i64 %8, 0
  %25 = icmp ne i64 %8, -1
  %26 = icmp eq i64 %8, 1
  br label %27
27:
  %28 = phi i64 [ %111, %110 ], [ 0, %23 ]
  %29 = phi i64 [ %112, %110 ], [ 0, %23 ]
  %30 = phi i64 [ %62, %110 ], [ 0, %23 ]
  %31 = phi i64 [ %114, %110 ], [ 0, %23 ]
  %32 = phi i64 [ %113, %110 ], [ 0, %23 ]
  %33 = icmp slt i64 %31, %14
  br i1 %33, label %34, label %60
34:
  %35 = getelementptr i64, ptr %13, i64 %31
  %36 = load i64, ptr %35, align 8
  %37 = sub i64 %36, %30
  %38 = mul i64 %37, %8
  %39 = icmp slt i64 %38, 1
  br i1 %39, label %60, label %40
40:
  %41 = mul nsw i64 %30, %8
  br label %118
42:
  %43 = select i1 %135, i64 %16, i64 0
  %44 = getelementptr i32, ptr %15, i64 %134
  %45 = getelementptr i32, ptr %44, i64 %43
  %46 = load i32, ptr %45, align 4
  %47 = icmp eq i32 %46, 0
  br i1 %47, label %48, label %55
48:
  store i32 -1, ptr %45, align 4
  %49 = icmp slt i64 %119, 0
  %50 = select i1 %49, i64 %18, i64 0
  %51 = getelementptr i32, ptr %17, i64 %119
  %52 = getelementptr i32, ptr %51, i64 %50
  %53 = trunc i64 %134 to i32
  store i32 %53, ptr %52, align 4
  %54 = add nsw i64 %119, 1
  br label %55
55:
  %56 = phi i64 [ %119, %42 ], [ %54, %48 ], [ %119, %131 ]
  %57 = icmp samesign ugt i64 %120, 1
  br i1 %57, label %118, label %58
58:
  %59 = load i64, ptr %35, align 8
  br label %60
60:
  %61 = phi i64 [ %29, %27 ], [ %29, %34 ], [ %56, %58 ]
  %62 = phi i64 [ %30, %27 ], [ %36, %34 ], [ %59, %58 ]
  %63 = icmp slt i64 %28, %61
  br i1 %63, label %64, label %110
64:
  %65 = phi i64 [ %74, %107 ], [ %28, %60 ]
  %66 = phi i64 [ %108, %107 ], [ %61, %60 ]
  %67 = phi i64 [ %90, %107 ], [ %32, %60 ]
  %68 = icmp slt i64 %65, 0
  %69 = select i1 %68, i64 %18, i64 0
  %70 = getelementptr i32, ptr %17, i64 %65
  %71 = getelementptr i32, ptr %70, i64 %69
  %72 = load i32, ptr %71, align 4
  %73 = sext i32 %72 to i64
  %74 = add i64 %65, 1
  %75 = icmp slt i32 %72, 0
  %76 = select i1 %75, i64 %10, i64 0
  %77 = getelementptr i8, ptr %9, i64 %76
  %78 = getelementptr i8, ptr %77, i64 %73
  %79 = load i8, ptr %78, align 1
  %80 = and i8 %79, 24
  %81 = icmp eq i8 %80, 0
  br i1 %81, label %89, label %82
82:
  %83 = icmp slt i64 %67, 0
  %84 = select i1 %83, i64 %20, i64 0
  %85 = getelementptr i64, ptr %19, i64 %67
  %86 = getelementptr i64, ptr %85, i64 %84
  store i64 %73, ptr %86, align 8
  %87 = add nsw i64 %67, 1
  %88 = icmp eq i64 %87, %20
  br i1 %88, label %242, label %89
89:
  %90 = phi i64 [ %87, %82 ], [ %67, %64 ]
  br i1 %24, label %183, label %161
91:
  %92 = getelementptr i8, ptr %9, i64 %240
  %93 = load i8, ptr %92, align 1
  %94 = and i8 %93, 1
  %95 = icmp eq i8 %94, 0
  br i1 %95, label %104, label %96
96:
  %97 = getelementptr i32, ptr %15, i64 %240
  %98 = load i32, ptr %97, align 4
  %99 = icmp eq i32 %98, 0
  br i1 %99, label %100, label %104
100:
  store i32 %194, ptr %97, align 4
  %101 = getelementptr i32, ptr %17, i64 %196
  %102 = trunc i64 %240 to i32
  store i32 %102, ptr %101, align 4
  %103 = add nuw nsw i64 %196, 1
  br label %104
104:
  %105 = phi i64 [ %196, %96 ], [ %103, %100 ], [ %196, %91 ], [ %196, %239 ]
  %106 = icmp samesign ugt i64 %197, 1
  br i1 %106, label %195, label %107
107:
  %108 = phi i64 [ %66, %183 ], [ %105, %104 ]
  %109 = icmp eq i64 %74, %61
  br i1 %109, label %110, label %64
110:
  %111 = phi i64 [ %28, %60 ], [ %61, %107 ]
  %112 = phi i64 [ %61, %60 ], [ %108, %107 ]
  %113 = phi i64 [ %32, %60 ], [ %90, %107 ]
  %114 = add nuw nsw i64 %31, 1
  %115 = icmp slt i64 %114, %14
  %116 = icmp slt i64 %111, %112
  %117 = select i1 %115, i1 true, i1 %116
  br i1 %117, label %27, label %242
118:
  %119 = phi i64 [ %56, %55 ], [ %29, %40 ]
  %120 = phi i64 [ %122, %55 ], [ %38, %40 ]
  %121 = phi i64 [ %123, %55 ], [ %41, %40 ]
  %122 = add nsw i64 %120, -1
  %123 = add i64 %121, 1
  br i1 %24, label %131, label %124
124:
  %125 = icmp ne i64 %121, -9223372036854775808
  %126 = or i1 %25, %125
  br i1 %126, label %142, label %127
127:
  %128 = load i32, ptr %11, align 4
  %129 = sext i32 %128 to i64
  %130 = sub nsw i64 0, %129
  br label %131
131:
  %132 = phi i64 [ %130, %127 ], [ %158, %142 ], [ 0, %118 ]
  %133 = phi i64 [ 0, %127 ], [ %160, %142 ], [ 0, %118 ]
  %134 = add nsw i64 %133, %132
  %135 = icmp slt i64 %134, 0
  %136 = select i1 %135, i64 %10, i64 0
  %137 = getelementptr i8, ptr %9, i64 %134
  %138 = getelementptr i8, ptr %137, i64 %136
  %139 = load i8, ptr %138, align 1
  %140 = and i8 %139, 3
  %141 = icmp eq i8 %140, 3
  br i1 %141, label %42, label %55
142:
  %143 = sdiv i64 %121, %8
  %144 = srem i64 %121, %8
  %145 = xor i64 %144, %8
  %146 = icmp slt i64 %145, 0
  %147 = icmp ne i64 %144, 0
  %148 = and i1 %147, %146
  %149 = sext i1 %148 to i64
  %150 = add i64 %143, %149
  %151 = freeze i64 %150
  %152 = icmp slt i64 %151, 0
  %153 = select i1 %152, i64 %12, i64 0
  %154 = getelementptr i32, ptr %11, i64 %151
  %155 = getelementptr i32, ptr %154, i64 %153
  %156 = load i32, ptr %155, align 4
  %157 = sext i32 %156 to i64
  %158 = mul nsw i64 %8, %157
  %159 = select i1 %148, i64 %8, i64 0
  %160 = add i64 %159, %144
  br label %131
161:
  %162 = sdiv i64 %73, %8
  %163 = srem i64 %73, %8
  %164 = xor i64 %163, %8
  %165 = icmp slt i64 %164, 0
  %166 = icmp ne i64 %163, 0
  %167 = and i1 %166, %165
  %168 = sext i1 %167 to i64
  %169 = add nsw i64 %162, %168
  %170 = freeze i64 %169
  %171 = icmp slt i64 %170, 0
  %172 = select i1 %171, i64 %1, i64 0
  %173 = getelementptr i64, ptr %0, i64 %170
  %174 = getelementptr i64, ptr %173, i64 %172
  %175 = icmp sgt i64 %164, -1
  %176 = icmp eq i64 %163, 0
  %177 = or i1 %176, %175
  %178 = zext i1 %177 to i64
  %179 = add nsw i64 %162, %178
  %180 = freeze i64 %179
  %181 = icmp slt i64 %180, 0
  %182 = select i1 %181, i64 %1, i64 0
  br label %183
183:
  %184 = phi i64 [ %180, %161 ], [ 1, %89 ]
  %185 = phi ptr [ %174, %161 ], [ %0, %89 ]
  %186 = phi i64 [ %182, %161 ], [ 0, %89 ]
  %187 = load i64, ptr %185, align 8
  %188 = getelementptr i64, ptr %0, i64 %184
  %189 = getelementptr i64, ptr %188, i64 %186
  %190 = load i64, ptr %189, align 8
  %191 = sub i64 %190, %187
  %192 = icmp slt i64 %191, 1
  br i1 %192, label %107, label %193
193:
  %194 = add i32 %72, 1
  br label %195
195:
  %196 = phi i64 [ %66, %193 ], [ %105, %104 ]
  %197 = phi i64 [ %191, %193 ], [ %199, %104 ]
  %198 = phi i64 [ %187, %193 ], [ %200, %104 ]
  %199 = add nsw i64 %197, -1
  %200 = add i64 %198, 1
  br i1 %24, label %201, label %231
201:
  %202 = phi i64 [ %238, %231 ], [ 0, %195 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %203 = icmp slt i64 %198, 0
  %204 = select i1 %203, i64 %3, i64 0
  %205 = getelementptr i32, ptr %2, i64 %198
  %206 = getelementptr i32, ptr %205, i64 %204
  %207 = load i32, ptr %206, align 4
  %208 = sext i32 %207 to i64
  %209 = icmp slt i32 %207, 0
  %210 = select i1 %26, i1 true, i1 %209
  br i1 %210, label %211, label %212
211:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %239
212:
  %213 = mul nsw i64 %8, %208
  %214 = select i1 %203, i64 %5, i64 0
  %215 = getelementptr i32, ptr %4, i64 %198
  %216 = getelementptr i32, ptr %215, i64 %214
  %217 = load i32, ptr %216, align 4
  tail call fastcc void @1(ptr null)
  %218 = sext i32 %217 to i64
  %219 = icmp slt i32 %217, 0
  %220 = select i1 %219, i64 %7, i64 0
  %221 = add i64 %220, %218
  %222 = icmp slt i64 %202, 0
  %223 = select i1 %222, i64 %8, i64 0
  %224 = mul i64 %221, %8
  %225 = getelementptr i32, ptr %6, i64 %224
  %226 = getelementptr i32, ptr %225, i64 %202
  %227 = getelementptr i32, ptr %226, i64 %223
  %228 = load i32, ptr %227, align 4
  tail call fastcc void @1(ptr null)
  %229 = sext i32 %228 to i64
  %230 = add nsw i64 %213, %229
  br label %239
231:
  %232 = srem i64 %73, %8
  %233 = xor i64 %232, %8
  %234 = icmp slt i64 %233, 0
  %235 = icmp ne i64 %232, 0
  %236 = and i1 %235, %234
  %237 = select i1 %236, i64 %8, i64 0
  %238 = add i64 %237, %232
  br label %201
239:
  %240 = phi i64 [ %208, %211 ], [ %230, %212 ]
  %241 = icmp sgt i64 %240, -1
  br i1 %241, label %91, label %104
242:
  %243 = phi i64 [ %20, %82 ], [ 0, %21 ], [ %113, %110 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 %243
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
