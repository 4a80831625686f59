; made from 137fe508f632ecdf4145e8f5fd7651dc96e34e48cf07e8636993efd4cf74cdf7
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define noundef i64 @begin_run(ptr initializes((352, 360), (432, 440), (448, 456), (504, 512)) %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 352
  store i64 %2, ptr %4, align 8
  %5 = getelementptr i8, ptr %0, i64 248
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %6, -7046029254386353131
  %8 = lshr i64 %7, 32
  %9 = xor i64 %8, %7
  %10 = mul i64 %9, -2960836687051489901
  %11 = lshr i64 %10, 32
  %12 = xor i64 %11, %10
  %13 = mul i64 %12, -2960836687051489901
  %14 = lshr i64 %13, 32
  %15 = xor i64 %14, %13
  %16 = add i64 %2, -7046029254386353131
  %17 = add i64 %16, %15
  %18 = lshr i64 %17, 32
  %19 = xor i64 %18, %17
  %20 = mul i64 %19, -2960836687051489901
  %21 = lshr i64 %20, 32
  %22 = xor i64 %21, %20
  %23 = mul i64 %22, -2960836687051489901
  %24 = lshr i64 %23, 32
  %25 = xor i64 %24, %23
  %26 = getelementptr i8, ptr %0, i64 432
  store i64 %25, ptr %26, align 8
  %27 = getelementptr i8, ptr %0, i64 448
  store i64 0, ptr %27, align 8
  %28 = getelementptr i8, ptr %0, i64 504
  store i64 %2, ptr %28, align 8
  %29 = getelementptr i8, ptr %0, i64 72
  %30 = load i64, ptr %29, align 8
  %31 = icmp slt i64 %30, 1
  br i1 %31, label %34, label %32
32:
  %33 = getelementptr i8, ptr %0, i64 472
  br label %38
34:
  %35 = getelementptr i8, ptr %0, i64 464
  br label %46
36:
  %37 = icmp eq i64 %48, 4
  br i1 %37, label %75, label %46
38:
  %39 = phi i64 [ 0, %32 ], [ %40, %38 ]
  %40 = add nuw nsw i64 %39, 1
  %41 = shl i64 %39, 3
  %42 = load i64, ptr %33, align 8
  %43 = add i64 %42, %41
  %44 = inttoptr i64 %43 to ptr
  store i64 0, ptr %44, align 8
  %45 = icmp eq i64 %40, %30
  br i1 %45, label %34, label %38
46:
  %47 = phi i64 [ 0, %34 ], [ %48, %36 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = mul nuw nsw i64 %47, 114720
  %50 = load i64, ptr %35, align 8
  %51 = add nsw i64 %50, %49
  %52 = add i64 %51, 16
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = icmp slt i64 %54, 1
  br i1 %55, label %67, label %56
56:
  %57 = add i64 %51, 32
  br label %58
58:
  %59 = phi i64 [ 0, %56 ], [ %60, %58 ]
  %60 = add nuw nsw i64 %59, 1
  %61 = shl i64 %59, 3
  %62 = add i64 %57, %61
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = inttoptr i64 %64 to ptr
  store i64 0, ptr %65, align 8
  %66 = icmp eq i64 %60, %54
  br i1 %66, label %67, label %58
67:
  br label %68
68:
  %69 = phi i64 [ %70, %68 ], [ 0, %67 ]
  %70 = add nuw nsw i64 %69, 1
  %71 = shl i64 %69, 3
  %72 = add i64 %71, %51
  %73 = inttoptr i64 %72 to ptr
  store i64 0, ptr %73, align 8
  %74 = icmp eq i64 %70, 4
  br i1 %74, label %36, label %68
75:
  ret i64 0
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @continue_run(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 352
  %5 = load i64, ptr %4, align 8
  %6 = icmp slt i64 %5, %2
  br i1 %6, label %7, label %1376
7:
  %8 = getelementptr i8, ptr %0, i64 280
  %9 = getelementptr i8, ptr %0, i64 424
  %10 = getelementptr i8, ptr %0, i64 272
  %11 = getelementptr i8, ptr %0, i64 432
  %12 = getelementptr i8, ptr %0, i64 264
  %13 = getelementptr i8, ptr %0, i64 400
  %14 = getelementptr i8, ptr %0, i64 40
  %15 = getelementptr i8, ptr %0, i64 408
  %16 = getelementptr i8, ptr %0, i64 416
  %17 = getelementptr i8, ptr %0, i64 392
  %18 = getelementptr i8, ptr %0, i64 384
  %19 = getelementptr i8, ptr %0, i64 360
  %20 = getelementptr i8, ptr %0, i64 8
  %21 = ptrtoint ptr %0 to i64
  %22 = getelementptr i8, ptr %0, i64 288
  %23 = getelementptr i8, ptr %0, i64 376
  %24 = getelementptr i8, ptr %0, i64 552
  %25 = getelementptr i8, ptr %0, i64 256
  %26 = getelementptr i8, ptr %0, i64 24
  %27 = getelementptr i8, ptr %0, i64 336
  %28 = getelementptr i8, ptr %0, i64 472
  %29 = getelementptr i8, ptr %0, i64 72
  %30 = getelementptr i8, ptr %0, i64 464
  %31 = getelementptr i8, ptr %0, i64 80
  %32 = getelementptr i8, ptr %0, i64 480
  %33 = getelementptr i8, ptr %0, i64 488
  %34 = getelementptr i8, ptr %0, i64 16
  %35 = getelementptr i8, ptr %0, i64 344
  %36 = getelementptr i8, ptr %0, i64 496
  %37 = getelementptr i8, ptr %0, i64 440
  %38 = getelementptr i8, ptr %0, i64 32
  %39 = getelementptr i8, ptr %0, i64 448
  %40 = getelementptr i8, ptr %0, i64 456
  %41 = getelementptr i8, ptr %0, i64 320
  %42 = getelementptr i8, ptr %0, i64 296
  %43 = getelementptr i8, ptr %0, i64 328
  %44 = getelementptr i8, ptr %0, i64 368
  %45 = getelementptr i8, ptr %0, i64 512
  %46 = getelementptr i8, ptr %0, i64 560
  %47 = getelementptr i8, ptr %0, i64 568
  %48 = getelementptr i8, ptr %0, i64 504
  %49 = getelementptr i8, ptr %0, i64 104
  %50 = getelementptr i8, ptr %0, i64 248
  %51 = getelementptr i8, ptr %0, i64 576
  %52 = getelementptr i8, ptr %0, i64 64
  %53 = getelementptr i8, ptr %0, i64 56
  br label %54
54:
  %55 = phi i64 [ %5, %7 ], [ %1374, %1372 ]
  %56 = load i64, ptr %9, align 8
  %57 = load i64, ptr %10, align 8
  %58 = icmp eq i64 %57, 0
  br i1 %58, label %59, label %80
59:
  %60 = load i64, ptr %50, align 8
  %61 = add i64 %60, -7046029254386353131
  %62 = lshr i64 %61, 32
  %63 = xor i64 %62, %61
  %64 = mul i64 %63, -2960836687051489901
  %65 = lshr i64 %64, 32
  %66 = xor i64 %65, %64
  %67 = mul i64 %66, -2960836687051489901
  %68 = lshr i64 %67, 32
  %69 = xor i64 %68, %67
  %70 = add i64 %55, -7046029254386353131
  %71 = add i64 %70, %69
  %72 = lshr i64 %71, 32
  %73 = xor i64 %72, %71
  %74 = mul i64 %73, -2960836687051489901
  %75 = lshr i64 %74, 32
  %76 = xor i64 %75, %74
  %77 = mul i64 %76, -2960836687051489901
  %78 = lshr i64 %77, 32
  %79 = xor i64 %78, %77
  br label %309
80:
  %81 = load i64, ptr %11, align 8
  %82 = add nsw i64 %81, -7046029254386353131
  store i64 %82, ptr %11, align 8
  %83 = add i64 %81, 4354685564936845354
  %84 = lshr i64 %83, 32
  %85 = xor i64 %84, %83
  %86 = mul i64 %85, -2960836687051489901
  %87 = lshr i64 %86, 32
  %88 = xor i64 %87, %86
  %89 = mul i64 %88, -2960836687051489901
  %90 = lshr i64 %89, 62
  %91 = load i64, ptr %30, align 8
  %92 = mul nuw nsw i64 %90, 114720
  %93 = add nsw i64 %92, %91
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = add i64 %93, 8
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = or i64 %98, %95
  %100 = icmp eq i64 %99, 0
  br i1 %100, label %101, label %240
101:
  %102 = load i64, ptr %48, align 8
  %103 = add nsw i64 %102, 32
  %104 = icmp slt i64 %55, %103
  br i1 %104, label %240, label %105
105:
  %106 = load i64, ptr %46, align 8
  %107 = add i64 %81, -2691343689449507777
  store i64 %107, ptr %11, align 8
  %108 = load i64, ptr %29, align 8
  %109 = icmp eq i64 %108, 0
  br i1 %109, label %222, label %110
110:
  %111 = shl nsw i64 -1, %108
  %112 = xor i64 %111, -1
  %113 = lshr i64 %107, 32
  %114 = xor i64 %113, %107
  %115 = mul i64 %114, -2960836687051489901
  %116 = lshr i64 %115, 32
  %117 = xor i64 %116, %115
  %118 = mul i64 %117, -2960836687051489901
  %119 = lshr i64 %118, 62
  %120 = or disjoint i64 %119, 4
  %121 = mul nsw i64 %106, %120
  %122 = ashr i64 %121, 3
  %123 = add i64 %81, 8709371129873690708
  %124 = lshr i64 %123, 32
  %125 = xor i64 %124, %123
  %126 = mul i64 %125, -2960836687051489901
  %127 = lshr i64 %126, 32
  %128 = xor i64 %127, %126
  %129 = mul i64 %128, -2960836687051489901
  %130 = lshr i64 %129, 32
  %131 = mul nuw nsw i64 %130, 5
  %132 = lshr i64 %131, 32
  %133 = ashr i64 %122, %132
  br label %134
134:
  %135 = phi i64 [ %207, %205 ], [ %133, %110 ]
  %136 = phi i64 [ %206, %205 ], [ 0, %110 ]
  %137 = phi i1 [ %208, %205 ], [ false, %110 ]
  %138 = phi i64 [ %175, %205 ], [ %112, %110 ]
  %139 = load i64, ptr %29, align 8
  %140 = load i64, ptr %11, align 8
  br label %141
141:
  %142 = phi i64 [ %140, %134 ], [ %171, %170 ]
  %143 = add nsw i64 %142, -7046029254386353131
  %144 = add i64 %142, 4354685564936845354
  %145 = lshr i64 %144, 32
  %146 = xor i64 %145, %144
  %147 = mul i64 %146, -2960836687051489901
  %148 = lshr i64 %147, 32
  %149 = xor i64 %148, %147
  %150 = mul i64 %149, -2960836687051489901
  %151 = lshr i64 %150, 32
  %152 = mul i64 %151, %139
  %153 = lshr i64 %152, 32
  %154 = shl nuw i64 1, %153
  %155 = and i64 %154, %138
  %156 = icmp eq i64 %155, 0
  br i1 %156, label %170, label %157
157:
  %158 = load i64, ptr %49, align 8
  %159 = and i64 %158, %154
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %161, label %172
161:
  %162 = add i64 %142, -2691343689449507777
  %163 = lshr i64 %162, 32
  %164 = xor i64 %163, %162
  %165 = mul i64 %164, -2960836687051489901
  %166 = lshr i64 %165, 32
  %167 = xor i64 %166, %165
  %168 = mul i64 %167, -2960836687051489901
  %169 = icmp sgt i64 %168, -1
  br i1 %169, label %172, label %170
170:
  %171 = phi i64 [ %144, %161 ], [ %143, %141 ]
  br label %141
172:
  %173 = phi i64 [ %144, %161 ], [ %143, %157 ]
  %174 = xor i64 %154, -1
  %175 = and i64 %138, %174
  %176 = add nsw i64 %173, -7046029254386353131
  store i64 %176, ptr %11, align 8
  %177 = add i64 %173, 4354685564936845354
  %178 = lshr i64 %177, 32
  %179 = xor i64 %178, %177
  %180 = mul i64 %179, -2960836687051489901
  %181 = lshr i64 %180, 32
  %182 = xor i64 %181, %180
  %183 = mul i64 %182, -2960836687051489901
  %184 = icmp ult i64 %183, 3689348818177884160
  %185 = load i64, ptr %28, align 8
  %186 = shl nuw nsw i64 %153, 3
  %187 = add i64 %185, %186
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = zext i1 %184 to i64
  %191 = ashr i64 %189, %190
  %192 = icmp sgt i64 %191, %135
  br i1 %192, label %202, label %193
193:
  %194 = select i1 %184, i64 8, i64 0
  %195 = sub nsw i64 %135, %191
  %196 = icmp ne i64 %191, 0
  %197 = or i1 %137, %196
  %198 = add i64 %194, %93
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = or i64 %200, %154
  store i64 %201, ptr %199, align 8
  br label %205
202:
  %203 = icmp eq i64 %136, 0
  %204 = select i1 %203, i64 %154, i64 %136
  br label %205
205:
  %206 = phi i64 [ %136, %193 ], [ %204, %202 ]
  %207 = phi i64 [ %195, %193 ], [ %135, %202 ]
  %208 = phi i1 [ %197, %193 ], [ %137, %202 ]
  %209 = icmp eq i64 %175, 0
  br i1 %209, label %210, label %134
210:
  %211 = load i64, ptr %11, align 8
  br i1 %208, label %212, label %222
212:
  %213 = add nsw i64 %211, -7046029254386353131
  store i64 %213, ptr %11, align 8
  %214 = add i64 %211, 4354685564936845354
  %215 = lshr i64 %214, 32
  %216 = xor i64 %215, %214
  %217 = mul i64 %216, -2960836687051489901
  %218 = lshr i64 %217, 32
  %219 = xor i64 %218, %217
  %220 = mul i64 %219, -2960836687051489901
  %221 = icmp ult i64 %220, 3689348818177884160
  br i1 %221, label %222, label %240
222:
  %223 = phi i64 [ %211, %210 ], [ %213, %212 ], [ %107, %105 ]
  %224 = phi i64 [ %206, %210 ], [ %206, %212 ], [ 0, %105 ]
  %225 = add nsw i64 %223, -7046029254386353131
  store i64 %225, ptr %11, align 8
  %226 = add i64 %223, 4354685564936845354
  %227 = lshr i64 %226, 32
  %228 = xor i64 %227, %226
  %229 = mul i64 %228, -2960836687051489901
  %230 = lshr i64 %229, 32
  %231 = xor i64 %230, %229
  %232 = mul i64 %231, -2960836687051489901
  %233 = icmp ult i64 %232, 6148914694099828736
  %234 = select i1 %233, i64 8, i64 0
  %235 = add i64 %234, %93
  %236 = inttoptr i64 %235 to ptr
  %237 = load i64, ptr %236, align 8
  %238 = or i64 %237, %224
  store i64 %238, ptr %236, align 8
  %239 = load i64, ptr %11, align 8
  br label %240
240:
  %241 = phi i64 [ %213, %212 ], [ %239, %222 ], [ %82, %101 ], [ %82, %80 ]
  %242 = add i64 %93, 16
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = icmp eq i64 %244, 0
  br i1 %245, label %309, label %246
246:
  %247 = add nsw i64 %241, -7046029254386353131
  %248 = add i64 %241, 4354685564936845354
  %249 = lshr i64 %248, 32
  %250 = xor i64 %249, %248
  %251 = mul i64 %250, -2960836687051489901
  %252 = lshr i64 %251, 32
  %253 = xor i64 %252, %251
  %254 = mul i64 %253, -2960836687051489901
  %255 = icmp ult i64 %254, 576460752303423488
  br i1 %255, label %309, label %256
256:
  %257 = add nsw i64 %241, -2691343689449507777
  %258 = lshr i64 %257, 32
  %259 = xor i64 %258, %257
  %260 = mul i64 %259, -2960836687051489901
  %261 = lshr i64 %260, 32
  %262 = xor i64 %261, %260
  %263 = mul i64 %262, -2960836687051489901
  %264 = lshr i64 %263, 61
  %265 = shl nuw nsw i64 1, %264
  %266 = add i64 %93, 32
  br label %288
267:
  %268 = add i64 %307, 16
  %269 = inttoptr i64 %268 to ptr
  %270 = load i64, ptr %269, align 8
  %271 = add i64 %289, 16
  %272 = inttoptr i64 %271 to ptr
  %273 = load i64, ptr %272, align 8
  %274 = icmp slt i64 %270, %273
  br i1 %274, label %275, label %276
275:
  br label %276
276:
  %277 = phi i64 [ %307, %275 ], [ %289, %267 ]
  %278 = icmp samesign ugt i64 %290, 1
  br i1 %278, label %288, label %279
279:
  %280 = add i64 %277, 16
  %281 = inttoptr i64 %280 to ptr
  %282 = load i64, ptr %281, align 8
  %283 = add nsw i64 %282, 1
  store i64 %283, ptr %281, align 8
  %284 = add i64 %277, 8
  %285 = inttoptr i64 %284 to ptr
  %286 = load i64, ptr %285, align 8
  %287 = load i64, ptr %11, align 8
  br label %309
288:
  %289 = phi i64 [ 0, %256 ], [ %277, %276 ]
  %290 = phi i64 [ %265, %256 ], [ %292, %276 ]
  %291 = phi i64 [ %248, %256 ], [ %293, %276 ]
  %292 = add nsw i64 %290, -1
  %293 = add nsw i64 %291, -7046029254386353131
  store i64 %293, ptr %11, align 8
  %294 = add i64 %291, 4354685564936845354
  %295 = lshr i64 %294, 32
  %296 = xor i64 %295, %294
  %297 = mul i64 %296, -2960836687051489901
  %298 = lshr i64 %297, 32
  %299 = xor i64 %298, %297
  %300 = mul i64 %299, -2960836687051489901
  %301 = lshr i64 %300, 32
  %302 = mul i64 %301, %244
  %303 = lshr i64 %302, 29
  %304 = and i64 %303, 34359738360
  %305 = add i64 %266, %304
  %306 = inttoptr i64 %305 to ptr
  %307 = load i64, ptr %306, align 8
  %308 = icmp eq i64 %289, 0
  br i1 %308, label %275, label %267
309:
  %310 = phi i64 [ %79, %59 ], [ %287, %279 ], [ %247, %246 ], [ %241, %240 ]
  %311 = phi i64 [ -1, %59 ], [ %286, %279 ], [ -1, %246 ], [ -1, %240 ]
  %312 = add nsw i64 %310, -7046029254386353131
  store i64 %312, ptr %11, align 8
  %313 = add i64 %310, 4354685564936845354
  %314 = lshr i64 %313, 32
  %315 = xor i64 %314, %313
  %316 = mul i64 %315, -2960836687051489901
  %317 = lshr i64 %316, 32
  %318 = xor i64 %317, %316
  %319 = mul i64 %318, -2960836687051489901
  %320 = lshr i64 %319, 32
  %321 = xor i64 %320, %319
  %322 = add i64 %56, 8
  %323 = inttoptr i64 %322 to ptr
  store i64 %321, ptr %323, align 8
  %324 = load i64, ptr %11, align 8
  %325 = add nsw i64 %324, -7046029254386353131
  store i64 %325, ptr %11, align 8
  %326 = add i64 %324, 4354685564936845354
  %327 = lshr i64 %326, 32
  %328 = xor i64 %327, %326
  %329 = mul i64 %328, -2960836687051489901
  %330 = lshr i64 %329, 32
  %331 = xor i64 %330, %329
  %332 = mul i64 %331, -2960836687051489901
  %333 = lshr i64 %332, 32
  %334 = xor i64 %333, %332
  %335 = add i64 %56, 16
  %336 = inttoptr i64 %335 to ptr
  store i64 %334, ptr %336, align 8
  %337 = icmp slt i64 %311, 0
  br i1 %337, label %338, label %353
338:
  %339 = load i64, ptr %52, align 8
  %340 = load i64, ptr %11, align 8
  %341 = add nsw i64 %340, -7046029254386353131
  store i64 %341, ptr %11, align 8
  %342 = add i64 %340, 4354685564936845354
  %343 = lshr i64 %342, 32
  %344 = xor i64 %343, %342
  %345 = mul i64 %344, -2960836687051489901
  %346 = lshr i64 %345, 32
  %347 = xor i64 %346, %345
  %348 = mul i64 %347, -2960836687051489901
  %349 = lshr i64 %348, 32
  %350 = mul i64 %349, %339
  %351 = lshr i64 %350, 32
  %352 = xor i64 %351, -1
  br label %376
353:
  %354 = load i64, ptr %51, align 8
  %355 = add nsw i64 %354, 1
  store i64 %355, ptr %51, align 8
  %356 = load i64, ptr %11, align 8
  %357 = add nsw i64 %356, -7046029254386353131
  store i64 %357, ptr %11, align 8
  %358 = add i64 %356, 4354685564936845354
  %359 = lshr i64 %358, 32
  %360 = xor i64 %359, %358
  %361 = mul i64 %360, -2960836687051489901
  %362 = lshr i64 %361, 32
  %363 = xor i64 %362, %361
  %364 = mul i64 %363, -2960836687051489901
  %365 = icmp ult i64 %364, 4611686018427387904
  br i1 %365, label %366, label %376
366:
  %367 = load i64, ptr %37, align 8
  %368 = shl nsw i64 %311, 3
  %369 = load i64, ptr %38, align 8
  %370 = add nsw i64 %369, 4
  %371 = mul nsw i64 %368, %370
  %372 = add i64 %367, 16
  %373 = add i64 %372, %371
  %374 = inttoptr i64 %373 to ptr
  %375 = load i64, ptr %374, align 8
  store i64 %375, ptr %336, align 8
  br label %376
376:
  %377 = phi i64 [ %352, %338 ], [ %311, %366 ], [ %311, %353 ]
  %378 = inttoptr i64 %56 to ptr
  store i64 %377, ptr %378, align 8
  %379 = load i64, ptr %9, align 8
  %380 = inttoptr i64 %379 to ptr
  %381 = load i64, ptr %380, align 8
  %382 = icmp slt i64 %381, 0
  br i1 %382, label %1071, label %1114
383:
  %384 = phi i64 [ %1241, %1237 ], [ %1336, %1330 ]
  %385 = add i64 %384, 4354685564936845354
  %386 = lshr i64 %385, 32
  %387 = xor i64 %386, %385
  %388 = mul i64 %387, -2960836687051489901
  %389 = lshr i64 %388, 32
  %390 = xor i64 %389, %388
  %391 = mul i64 %390, -2960836687051489901
  %392 = lshr i64 %391, 32
  %393 = xor i64 %392, %391
  %394 = or i64 %393, 1024
  %395 = tail call i64 @llvm.cttz.i64(i64 %394, i1 true)
  %396 = shl nuw nsw i64 16, %395
  br label %397
397:
  %398 = phi i64 [ %396, %383 ], [ 4611686018427387904, %1330 ], [ 4611686018427387904, %1170 ]
  %399 = load i64, ptr %18, align 8
  %400 = load i64, ptr %9, align 8
  %401 = add i64 %400, 24
  %402 = inttoptr i64 %401 to ptr
  store i64 %399, ptr %402, align 8
  %403 = load i64, ptr %19, align 8
  %404 = load i64, ptr %20, align 8
  %405 = inttoptr i64 %404 to ptr
  %406 = tail call i64 %405(i64 %21, i64 %1, i64 %403, i64 0)
  %407 = load i64, ptr %22, align 8
  %408 = inttoptr i64 %407 to ptr
  %409 = load i64, ptr %408, align 8
  %410 = icmp eq i64 %409, 0
  %411 = select i1 %410, i64 %406, i64 1
  %412 = icmp eq i64 %411, 0
  br i1 %412, label %413, label %1365
413:
  %414 = add nsw i64 %399, %398
  br label %415
415:
  %416 = phi i64 [ %1341, %1338 ], [ 0, %413 ]
  %417 = phi i64 [ %910, %1338 ], [ %414, %413 ]
  %418 = load i64, ptr %23, align 8
  %419 = ashr i64 %418, 12
  %420 = or i64 %419, 281474976710656
  %421 = tail call i64 @llvm.cttz.i64(i64 %420, i1 true)
  %422 = add nuw nsw i64 %421, 1
  %423 = load i64, ptr %24, align 8
  %424 = shl i64 %418, 3
  %425 = and i64 %424, 32760
  %426 = add i64 %425, %423
  %427 = inttoptr i64 %426 to ptr
  %428 = load i64, ptr %427, align 8
  %429 = tail call i64 @llvm.smax.i64(i64 %428, i64 %422)
  store i64 %429, ptr %427, align 8
  %430 = load i64, ptr %18, align 8
  %431 = load i64, ptr %25, align 8
  %432 = icmp eq i64 %430, %431
  %433 = icmp eq i64 %430, %417
  %434 = select i1 %432, i1 true, i1 %433
  br i1 %434, label %1372, label %435
435:
  %436 = load i64, ptr %19, align 8
  %437 = load i64, ptr %0, align 8
  %438 = inttoptr i64 %437 to ptr
  %439 = tail call i64 %438(i64 %21, i64 %1, i64 %436)
  %440 = load i64, ptr %22, align 8
  %441 = inttoptr i64 %440 to ptr
  %442 = load i64, ptr %441, align 8
  %443 = icmp eq i64 %442, 0
  %444 = select i1 %443, i64 %439, i64 1
  %445 = icmp eq i64 %444, 0
  br i1 %445, label %446, label %1365
446:
  %447 = load i64, ptr %10, align 8
  %448 = icmp eq i64 %447, 0
  br i1 %448, label %909, label %449
449:
  %450 = icmp eq i64 %416, 0
  br i1 %450, label %472, label %451
451:
  %452 = load i64, ptr %19, align 8
  %453 = load i64, ptr %26, align 8
  %454 = inttoptr i64 %453 to ptr
  %455 = tail call i64 %454(i64 %21, i64 %1, i64 %452, i64 %416)
  %456 = load i64, ptr %27, align 8
  %457 = icmp eq i64 %456, 0
  br i1 %457, label %476, label %458
458:
  %459 = phi i64 [ %468, %458 ], [ %456, %451 ]
  %460 = load i64, ptr %28, align 8
  %461 = tail call i64 @llvm.cttz.i64(i64 %459, i1 true)
  %462 = shl nuw nsw i64 %461, 3
  %463 = add i64 %462, %460
  %464 = inttoptr i64 %463 to ptr
  %465 = load i64, ptr %464, align 8
  %466 = add nsw i64 %465, 1
  store i64 %466, ptr %464, align 8
  %467 = add nsw i64 %459, -1
  %468 = and i64 %467, %459
  %469 = icmp eq i64 %468, 0
  br i1 %469, label %470, label %458
470:
  %471 = load i64, ptr %27, align 8
  br label %476
472:
  %473 = load i64, ptr %29, align 8
  %474 = shl nsw i64 -1, %473
  %475 = xor i64 %474, -1
  br label %476
476:
  %477 = phi i64 [ %475, %472 ], [ %471, %470 ], [ 0, %451 ]
  %478 = load i64, ptr %30, align 8
  br label %553
479:
  %480 = and i64 %565, %477
  %481 = icmp eq i64 %480, 0
  br i1 %481, label %493, label %482
482:
  %483 = phi i64 [ %491, %489 ], [ %480, %479 ]
  %484 = load i64, ptr %31, align 8
  %485 = icmp slt i64 %484, 1
  br i1 %485, label %489, label %486
486:
  %487 = tail call i64 @llvm.cttz.i64(i64 %483, i1 true)
  %488 = shl nuw nsw i64 %487, 7
  br label %499
489:
  %490 = add nsw i64 %483, -1
  %491 = and i64 %490, %483
  %492 = icmp eq i64 %491, 0
  br i1 %492, label %493, label %482
493:
  %494 = load i64, ptr %19, align 8
  %495 = load i64, ptr %34, align 8
  %496 = inttoptr i64 %495 to ptr
  %497 = tail call i64 %496(i64 %21, i64 %1, i64 %494, i64 %480)
  %498 = icmp slt i64 %497, 1
  br i1 %498, label %545, label %511
499:
  %500 = phi i64 [ 0, %486 ], [ %501, %499 ]
  %501 = add nuw nsw i64 %500, 1
  %502 = shl i64 %500, 3
  %503 = load i64, ptr %32, align 8
  %504 = or i64 %502, %488
  %505 = add i64 %504, %503
  %506 = inttoptr i64 %505 to ptr
  store i64 0, ptr %506, align 8
  %507 = load i64, ptr %33, align 8
  %508 = add i64 %507, %504
  %509 = inttoptr i64 %508 to ptr
  store i64 0, ptr %509, align 8
  %510 = icmp eq i64 %501, %484
  br i1 %510, label %489, label %499
511:
  %512 = phi i64 [ %513, %511 ], [ 0, %493 ]
  %513 = add nuw nsw i64 %512, 1
  %514 = shl i64 %512, 4
  %515 = load i64, ptr %35, align 8
  %516 = add i64 %515, %514
  %517 = inttoptr i64 %516 to ptr
  %518 = load i64, ptr %517, align 8
  %519 = load i64, ptr %32, align 8
  %520 = shl i64 %518, 3
  %521 = add i64 %519, %520
  %522 = inttoptr i64 %521 to ptr
  %523 = load i64, ptr %522, align 8
  %524 = or disjoint i64 %514, 8
  %525 = add i64 %524, %515
  %526 = inttoptr i64 %525 to ptr
  %527 = load i64, ptr %526, align 8
  %528 = add nsw i64 %527, %523
  store i64 %528, ptr %522, align 8
  %529 = load i64, ptr %33, align 8
  %530 = add i64 %529, %520
  %531 = inttoptr i64 %530 to ptr
  %532 = load i64, ptr %531, align 8
  %533 = ashr i64 %518, 4
  %534 = add nsw i64 %533, -7046029254386353131
  %535 = lshr i64 %534, 32
  %536 = xor i64 %535, %534
  %537 = mul i64 %536, -2960836687051489901
  %538 = lshr i64 %537, 32
  %539 = xor i64 %538, %537
  %540 = mul i64 %539, -2960836687051489901
  %541 = lshr i64 %540, 32
  %542 = xor i64 %541, %540
  %543 = add nsw i64 %542, %532
  store i64 %543, ptr %531, align 8
  %544 = icmp eq i64 %497, %513
  br i1 %544, label %545, label %511
545:
  br label %567
546:
  %547 = load i64, ptr %31, align 8
  %548 = icmp slt i64 %547, 1
  br i1 %548, label %584, label %620
549:
  %550 = phi i1 [ %905, %903 ], [ %568, %567 ]
  %551 = icmp eq i64 %570, 4
  br i1 %551, label %552, label %567
552:
  br i1 %550, label %906, label %909
553:
  %554 = phi i64 [ 0, %476 ], [ %565, %553 ]
  %555 = phi i64 [ 0, %476 ], [ %556, %553 ]
  %556 = add nuw nsw i64 %555, 1
  %557 = mul nuw nsw i64 %555, 114720
  %558 = add nsw i64 %557, %478
  %559 = inttoptr i64 %558 to ptr
  %560 = load i64, ptr %559, align 8
  %561 = add i64 %558, 8
  %562 = inttoptr i64 %561 to ptr
  %563 = load i64, ptr %562, align 8
  %564 = or i64 %560, %554
  %565 = or i64 %564, %563
  %566 = icmp eq i64 %556, 4
  br i1 %566, label %479, label %553
567:
  %568 = phi i1 [ %550, %549 ], [ false, %545 ]
  %569 = phi i64 [ %570, %549 ], [ 0, %545 ]
  %570 = add nuw nsw i64 %569, 1
  %571 = mul nuw nsw i64 %569, 114720
  %572 = load i64, ptr %30, align 8
  %573 = add nsw i64 %572, %571
  %574 = inttoptr i64 %573 to ptr
  %575 = load i64, ptr %574, align 8
  %576 = add i64 %573, 8
  %577 = inttoptr i64 %576 to ptr
  %578 = load i64, ptr %577, align 8
  %579 = or i64 %578, %575
  %580 = and i64 %579, %477
  %581 = icmp eq i64 %580, 0
  br i1 %581, label %549, label %546
582:
  %583 = load i64, ptr %574, align 8
  br label %584
584:
  %585 = phi i64 [ %583, %582 ], [ %575, %546 ]
  %586 = load i64, ptr %32, align 8
  %587 = icmp eq i64 %585, 0
  br i1 %587, label %628, label %588
588:
  %589 = phi i64 [ %597, %595 ], [ %585, %584 ]
  %590 = load i64, ptr %31, align 8
  %591 = icmp slt i64 %590, 1
  br i1 %591, label %595, label %592
592:
  %593 = tail call i64 @llvm.cttz.i64(i64 %589, i1 true)
  %594 = shl nuw nsw i64 %593, 7
  br label %599
595:
  %596 = add nsw i64 %589, -1
  %597 = and i64 %596, %589
  %598 = icmp eq i64 %597, 0
  br i1 %598, label %628, label %588
599:
  %600 = phi i64 [ 0, %592 ], [ %601, %599 ]
  %601 = add nuw nsw i64 %600, 1
  %602 = shl i64 %600, 3
  %603 = or i64 %602, %594
  %604 = add i64 %603, %586
  %605 = inttoptr i64 %604 to ptr
  %606 = load i64, ptr %605, align 8
  %607 = load i64, ptr %36, align 8
  %608 = add i64 %607, %602
  %609 = inttoptr i64 %608 to ptr
  %610 = load i64, ptr %609, align 8
  %611 = add nsw i64 %610, %606
  store i64 %611, ptr %609, align 8
  %612 = icmp eq i64 %601, %590
  br i1 %612, label %595, label %599
613:
  %614 = phi i64 [ 0, %657 ], [ %679, %662 ]
  %615 = or i64 %614, 1
  %616 = add i64 %573, 24
  %617 = inttoptr i64 %616 to ptr
  %618 = load i64, ptr %617, align 8
  %619 = icmp eq i64 %615, %618
  br i1 %619, label %903, label %681
620:
  %621 = phi i64 [ %622, %620 ], [ 0, %546 ]
  %622 = add nuw nsw i64 %621, 1
  %623 = shl i64 %621, 3
  %624 = load i64, ptr %36, align 8
  %625 = add i64 %624, %623
  %626 = inttoptr i64 %625 to ptr
  store i64 0, ptr %626, align 8
  %627 = icmp eq i64 %547, %622
  br i1 %627, label %582, label %620
628:
  %629 = load i64, ptr %33, align 8
  %630 = load i64, ptr %577, align 8
  %631 = icmp eq i64 %630, 0
  br i1 %631, label %657, label %632
632:
  %633 = phi i64 [ %641, %639 ], [ %630, %628 ]
  %634 = load i64, ptr %31, align 8
  %635 = icmp slt i64 %634, 1
  br i1 %635, label %639, label %636
636:
  %637 = tail call i64 @llvm.cttz.i64(i64 %633, i1 true)
  %638 = shl nuw nsw i64 %637, 7
  br label %643
639:
  %640 = add nsw i64 %633, -1
  %641 = and i64 %640, %633
  %642 = icmp eq i64 %641, 0
  br i1 %642, label %657, label %632
643:
  %644 = phi i64 [ 0, %636 ], [ %645, %643 ]
  %645 = add nuw nsw i64 %644, 1
  %646 = shl i64 %644, 3
  %647 = or i64 %646, %638
  %648 = add i64 %647, %629
  %649 = inttoptr i64 %648 to ptr
  %650 = load i64, ptr %649, align 8
  %651 = load i64, ptr %36, align 8
  %652 = add i64 %651, %646
  %653 = inttoptr i64 %652 to ptr
  %654 = load i64, ptr %653, align 8
  %655 = add nsw i64 %654, %650
  store i64 %655, ptr %653, align 8
  %656 = icmp eq i64 %645, %634
  br i1 %656, label %639, label %643
657:
  %658 = load i64, ptr %31, align 8
  %659 = icmp slt i64 %658, 1
  br i1 %659, label %613, label %660
660:
  %661 = load i64, ptr %36, align 8
  br label %662
662:
  %663 = phi i64 [ 0, %660 ], [ %679, %662 ]
  %664 = phi i64 [ 0, %660 ], [ %665, %662 ]
  %665 = add nuw nsw i64 %664, 1
  %666 = shl i64 %664, 3
  %667 = add i64 %666, %661
  %668 = inttoptr i64 %667 to ptr
  %669 = load i64, ptr %668, align 8
  %670 = add i64 %669, -7046029254386353131
  %671 = lshr i64 %670, 32
  %672 = xor i64 %671, %670
  %673 = mul i64 %672, -2960836687051489901
  %674 = lshr i64 %673, 32
  %675 = xor i64 %674, %673
  %676 = mul i64 %675, -2960836687051489901
  %677 = lshr i64 %676, 32
  %678 = xor i64 %677, %676
  %679 = add nsw i64 %678, %663
  %680 = icmp eq i64 %665, %658
  br i1 %680, label %613, label %662
681:
  store i64 %615, ptr %617, align 8
  %682 = ashr i64 %614, 32
  %683 = add i64 %573, 16416
  br label %684
684:
  %685 = phi i64 [ %682, %681 ], [ %694, %684 ]
  %686 = and i64 %685, 4095
  %687 = mul nuw nsw i64 %686, 24
  %688 = add i64 %683, %687
  %689 = inttoptr i64 %688 to ptr
  %690 = load i64, ptr %689, align 8
  %691 = icmp eq i64 %690, %615
  %692 = icmp eq i64 %690, 0
  %693 = or i1 %691, %692
  %694 = add nsw i64 %685, 1
  br i1 %693, label %695, label %684
695:
  br i1 %692, label %790, label %696
696:
  %697 = add i64 %688, 16
  %698 = inttoptr i64 %697 to ptr
  %699 = load i64, ptr %698, align 8
  %700 = add nsw i64 %699, 2
  store i64 %700, ptr %698, align 8
  %701 = load i64, ptr %18, align 8
  %702 = add i64 %688, 8
  %703 = inttoptr i64 %702 to ptr
  %704 = load i64, ptr %703, align 8
  %705 = load i64, ptr %37, align 8
  %706 = shl nsw i64 %704, 3
  %707 = load i64, ptr %38, align 8
  %708 = add nsw i64 %707, 4
  %709 = mul nsw i64 %706, %708
  %710 = add i64 %705, 24
  %711 = add i64 %710, %709
  %712 = inttoptr i64 %711 to ptr
  %713 = load i64, ptr %712, align 8
  %714 = icmp slt i64 %701, %713
  br i1 %714, label %715, label %903
715:
  %716 = load i64, ptr %39, align 8
  %717 = icmp eq i64 %716, 0
  br i1 %717, label %731, label %718
718:
  %719 = load i64, ptr %9, align 8
  %720 = shl i64 %716, 3
  %721 = add i64 %720, -8
  %722 = mul nsw i64 %721, %708
  %723 = add nsw i64 %722, %705
  %724 = inttoptr i64 %719 to ptr
  %725 = load <4 x i64>, ptr %724, align 8
  %726 = inttoptr i64 %723 to ptr
  %727 = load <4 x i64>, ptr %726, align 8
  %728 = icmp ne <4 x i64> %725, %727
  %729 = bitcast <4 x i1> %728 to i4
  %730 = icmp eq i4 %729, 0
  br i1 %730, label %750, label %731
731:
  %732 = load i64, ptr %40, align 8
  %733 = icmp eq i64 %716, %732
  br i1 %733, label %903, label %734
734:
  %735 = shl nsw i64 %716, 3
  %736 = mul nsw i64 %735, %708
  %737 = add nsw i64 %736, %705
  %738 = load i64, ptr %9, align 8
  %739 = inttoptr i64 %738 to ptr
  %740 = load <4 x i64>, ptr %739, align 8
  %741 = inttoptr i64 %737 to ptr
  store <4 x i64> %740, ptr %741, align 8
  %742 = load i64, ptr %19, align 8
  %743 = load i64, ptr %37, align 8
  %744 = load i64, ptr %38, align 8
  %745 = add nsw i64 %744, 4
  %746 = mul nsw i64 %745, %735
  %747 = add i64 %743, 32
  %748 = add i64 %747, %746
  %749 = icmp sgt i64 %744, 3
  br i1 %749, label %753, label %764
750:
  %751 = phi i64 [ %789, %787 ], [ %716, %718 ]
  %752 = add nsw i64 %751, -1
  store i64 %752, ptr %703, align 8
  br label %903
753:
  %754 = phi i64 [ %761, %753 ], [ 0, %734 ]
  %755 = shl nsw i64 %754, 3
  %756 = add nsw i64 %755, %742
  %757 = add nsw i64 %755, %748
  %758 = inttoptr i64 %756 to ptr
  %759 = load <4 x i64>, ptr %758, align 8
  %760 = inttoptr i64 %757 to ptr
  store <4 x i64> %759, ptr %760, align 8
  %761 = add nuw nsw i64 %754, 4
  %762 = add nuw nsw i64 %754, 8
  %763 = icmp sgt i64 %762, %744
  br i1 %763, label %764, label %753
764:
  %765 = phi i64 [ 0, %734 ], [ %761, %753 ]
  %766 = and i64 %744, 2
  %767 = icmp eq i64 %766, 0
  br i1 %767, label %776, label %768
768:
  %769 = shl nsw i64 %765, 3
  %770 = add nsw i64 %769, %742
  %771 = add nsw i64 %769, %748
  %772 = inttoptr i64 %770 to ptr
  %773 = load <2 x i64>, ptr %772, align 8
  %774 = inttoptr i64 %771 to ptr
  store <2 x i64> %773, ptr %774, align 8
  %775 = add nsw i64 %765, 2
  br label %776
776:
  %777 = phi i64 [ %775, %768 ], [ %765, %764 ]
  %778 = and i64 %744, 1
  %779 = icmp eq i64 %778, 0
  br i1 %779, label %787, label %780
780:
  %781 = shl i64 %777, 3
  %782 = add i64 %781, %742
  %783 = inttoptr i64 %782 to ptr
  %784 = load i64, ptr %783, align 8
  %785 = add i64 %781, %748
  %786 = inttoptr i64 %785 to ptr
  store i64 %784, ptr %786, align 8
  br label %787
787:
  %788 = load i64, ptr %39, align 8
  %789 = add nsw i64 %788, 1
  store i64 %789, ptr %39, align 8
  br label %750
790:
  %791 = add i64 %573, 16
  %792 = inttoptr i64 %791 to ptr
  %793 = load i64, ptr %792, align 8
  %794 = icmp eq i64 %793, 2048
  br i1 %794, label %795, label %813
795:
  %796 = add i64 %573, 32
  br label %797
797:
  %798 = phi i64 [ 0, %795 ], [ %799, %797 ]
  %799 = add nuw nsw i64 %798, 1
  %800 = shl i64 %798, 3
  %801 = add i64 %796, %800
  %802 = inttoptr i64 %801 to ptr
  %803 = load i64, ptr %802, align 8
  %804 = inttoptr i64 %803 to ptr
  store i64 0, ptr %804, align 8
  %805 = icmp eq i64 %799, 2048
  br i1 %805, label %806, label %797
806:
  %807 = phi i64 [ %808, %806 ], [ 0, %797 ]
  %808 = add nuw nsw i64 %807, 1
  %809 = shl i64 %807, 3
  %810 = add i64 %809, %573
  %811 = inttoptr i64 %810 to ptr
  store i64 0, ptr %811, align 8
  %812 = icmp eq i64 %808, 4
  br i1 %812, label %903, label %806
813:
  %814 = load i64, ptr %39, align 8
  %815 = icmp eq i64 %814, 0
  br i1 %815, label %832, label %816
816:
  %817 = load i64, ptr %9, align 8
  %818 = load i64, ptr %37, align 8
  %819 = shl i64 %814, 3
  %820 = add i64 %819, -8
  %821 = load i64, ptr %38, align 8
  %822 = add nsw i64 %821, 4
  %823 = mul nsw i64 %822, %820
  %824 = add nsw i64 %823, %818
  %825 = inttoptr i64 %817 to ptr
  %826 = load <4 x i64>, ptr %825, align 8
  %827 = inttoptr i64 %824 to ptr
  %828 = load <4 x i64>, ptr %827, align 8
  %829 = icmp ne <4 x i64> %826, %828
  %830 = bitcast <4 x i1> %829 to i4
  %831 = icmp eq i4 %830, 0
  br i1 %831, label %854, label %832
832:
  %833 = load i64, ptr %40, align 8
  %834 = icmp eq i64 %814, %833
  br i1 %834, label %903, label %835
835:
  %836 = shl nsw i64 %814, 3
  %837 = load i64, ptr %37, align 8
  %838 = load i64, ptr %38, align 8
  %839 = add nsw i64 %838, 4
  %840 = mul nsw i64 %839, %836
  %841 = add nsw i64 %840, %837
  %842 = load i64, ptr %9, align 8
  %843 = inttoptr i64 %842 to ptr
  %844 = load <4 x i64>, ptr %843, align 8
  %845 = inttoptr i64 %841 to ptr
  store <4 x i64> %844, ptr %845, align 8
  %846 = load i64, ptr %19, align 8
  %847 = load i64, ptr %37, align 8
  %848 = load i64, ptr %38, align 8
  %849 = add nsw i64 %848, 4
  %850 = mul nsw i64 %849, %836
  %851 = add i64 %847, 32
  %852 = add i64 %851, %850
  %853 = icmp sgt i64 %848, 3
  br i1 %853, label %866, label %877
854:
  %855 = phi i64 [ %902, %900 ], [ %814, %816 ]
  %856 = add nsw i64 %855, -1
  %857 = add i64 %688, 8
  %858 = inttoptr i64 %857 to ptr
  store i64 %856, ptr %858, align 8
  store i64 %615, ptr %689, align 8
  %859 = add i64 %688, 16
  %860 = inttoptr i64 %859 to ptr
  store i64 0, ptr %860, align 8
  %861 = shl i64 %793, 3
  %862 = add i64 %573, 32
  %863 = add i64 %862, %861
  %864 = inttoptr i64 %863 to ptr
  store i64 %688, ptr %864, align 8
  %865 = add nsw i64 %793, 1
  store i64 %865, ptr %792, align 8
  br label %903
866:
  %867 = phi i64 [ %874, %866 ], [ 0, %835 ]
  %868 = shl nsw i64 %867, 3
  %869 = add nsw i64 %868, %846
  %870 = add nsw i64 %868, %852
  %871 = inttoptr i64 %869 to ptr
  %872 = load <4 x i64>, ptr %871, align 8
  %873 = inttoptr i64 %870 to ptr
  store <4 x i64> %872, ptr %873, align 8
  %874 = add nuw nsw i64 %867, 4
  %875 = add nuw nsw i64 %867, 8
  %876 = icmp sgt i64 %875, %848
  br i1 %876, label %877, label %866
877:
  %878 = phi i64 [ 0, %835 ], [ %874, %866 ]
  %879 = and i64 %848, 2
  %880 = icmp eq i64 %879, 0
  br i1 %880, label %889, label %881
881:
  %882 = shl nsw i64 %878, 3
  %883 = add nsw i64 %882, %846
  %884 = add nsw i64 %882, %852
  %885 = inttoptr i64 %883 to ptr
  %886 = load <2 x i64>, ptr %885, align 8
  %887 = inttoptr i64 %884 to ptr
  store <2 x i64> %886, ptr %887, align 8
  %888 = add nsw i64 %878, 2
  br label %889
889:
  %890 = phi i64 [ %888, %881 ], [ %878, %877 ]
  %891 = and i64 %848, 1
  %892 = icmp eq i64 %891, 0
  br i1 %892, label %900, label %893
893:
  %894 = shl i64 %890, 3
  %895 = add i64 %894, %846
  %896 = inttoptr i64 %895 to ptr
  %897 = load i64, ptr %896, align 8
  %898 = add i64 %894, %852
  %899 = inttoptr i64 %898 to ptr
  store i64 %897, ptr %899, align 8
  br label %900
900:
  %901 = load i64, ptr %39, align 8
  %902 = add nsw i64 %901, 1
  store i64 %902, ptr %39, align 8
  br label %854
903:
  %904 = phi i1 [ false, %696 ], [ false, %750 ], [ false, %613 ], [ true, %854 ], [ false, %832 ], [ false, %731 ], [ false, %806 ]
  %905 = or i1 %568, %904
  br label %549
906:
  %907 = load i64, ptr %18, align 8
  %908 = add nsw i64 %907, %398
  br label %909
909:
  %910 = phi i64 [ %908, %906 ], [ %417, %552 ], [ %417, %446 ]
  %911 = load i64, ptr %14, align 8
  %912 = icmp slt i64 %911, 1
  br i1 %912, label %1372, label %913
913:
  %914 = load i64, ptr %41, align 8
  %915 = load i64, ptr %13, align 8
  %916 = load i64, ptr %15, align 8
  %917 = icmp eq i64 %916, 0
  br label %918
918:
  %919 = phi i64 [ 0, %913 ], [ %932, %918 ]
  %920 = phi i64 [ 0, %913 ], [ %921, %918 ]
  %921 = add nuw nsw i64 %920, 1
  %922 = shl i64 %920, 3
  %923 = add i64 %922, %914
  %924 = inttoptr i64 %923 to ptr
  %925 = load i64, ptr %924, align 8
  %926 = add i64 %922, %915
  %927 = inttoptr i64 %926 to ptr
  %928 = load i64, ptr %927, align 8
  %929 = tail call i64 @llvm.smin.i64(i64 %925, i64 1)
  %930 = select i1 %917, i64 %929, i64 %925
  %931 = mul nsw i64 %930, %928
  %932 = add nsw i64 %931, %919
  %933 = icmp eq i64 %921, %911
  br i1 %933, label %934, label %918
934:
  %935 = icmp eq i64 %932, 0
  br i1 %935, label %1372, label %1044
936:
  %937 = phi i64 [ %951, %936 ], [ 0, %1044 ]
  %938 = phi i64 [ %952, %936 ], [ 0, %1044 ]
  %939 = phi i64 [ %950, %936 ], [ %1058, %1044 ]
  %940 = shl i64 %938, 3
  %941 = add i64 %940, %1059
  %942 = inttoptr i64 %941 to ptr
  %943 = load i64, ptr %942, align 8
  %944 = add i64 %940, %1062
  %945 = inttoptr i64 %944 to ptr
  %946 = load i64, ptr %945, align 8
  %947 = tail call i64 @llvm.smin.i64(i64 %943, i64 1)
  %948 = select i1 %1066, i64 %947, i64 %943
  %949 = mul nsw i64 %948, %946
  %950 = sub nsw i64 %939, %949
  %951 = add nsw i64 %943, %937
  %952 = add nuw nsw i64 %938, 1
  %953 = shl i64 %952, 3
  %954 = add i64 %953, %1059
  %955 = inttoptr i64 %954 to ptr
  %956 = load i64, ptr %955, align 8
  %957 = add i64 %953, %1062
  %958 = inttoptr i64 %957 to ptr
  %959 = load i64, ptr %958, align 8
  %960 = tail call i64 @llvm.smin.i64(i64 %956, i64 1)
  %961 = select i1 %1066, i64 %960, i64 %956
  %962 = mul nsw i64 %961, %959
  %963 = icmp slt i64 %950, %962
  br i1 %963, label %964, label %936
964:
  %965 = phi i64 [ 0, %1044 ], [ %951, %936 ]
  %966 = phi i64 [ 0, %1044 ], [ %953, %936 ]
  %967 = add i64 %966, %1059
  %968 = inttoptr i64 %967 to ptr
  %969 = load i64, ptr %968, align 8
  store i64 %1049, ptr %17, align 8
  %970 = add nsw i64 %1047, -2691343689449507777
  %971 = lshr i64 %970, 32
  %972 = xor i64 %971, %970
  %973 = mul i64 %972, -2960836687051489901
  %974 = lshr i64 %973, 32
  %975 = xor i64 %974, %973
  %976 = mul i64 %975, -2960836687051489901
  %977 = lshr i64 %976, 32
  %978 = mul i64 %969, %977
  %979 = lshr i64 %978, 32
  %980 = add nsw i64 %979, %965
  %981 = load i64, ptr %42, align 8
  %982 = load i64, ptr %38, align 8
  %983 = shl nsw i64 %982, 3
  %984 = load i64, ptr %43, align 8
  %985 = shl i64 %980, 3
  %986 = add i64 %984, %985
  %987 = inttoptr i64 %986 to ptr
  %988 = load i64, ptr %987, align 8
  %989 = mul nsw i64 %983, %988
  %990 = add nsw i64 %989, %981
  %991 = load i64, ptr %16, align 8
  %992 = icmp eq i64 %991, 0
  br i1 %992, label %1005, label %993
993:
  %994 = load i64, ptr %19, align 8
  %995 = load i64, ptr %26, align 8
  %996 = inttoptr i64 %995 to ptr
  %997 = tail call i64 %996(i64 %21, i64 %1, i64 %994, i64 %990)
  %998 = load i64, ptr %16, align 8
  %999 = and i64 %998, %997
  %1000 = icmp ne i64 %999, 0
  %1001 = icmp samesign ugt i64 %1045, 1
  %1002 = select i1 %1000, i1 %1001, i1 false
  br i1 %1002, label %1044, label %1003
1003:
  %1004 = load i64, ptr %38, align 8
  br label %1005
1005:
  %1006 = phi i64 [ %1004, %1003 ], [ %982, %964 ]
  %1007 = load i64, ptr %44, align 8
  %1008 = load i64, ptr %19, align 8
  store i64 %1007, ptr %19, align 8
  store i64 %1008, ptr %44, align 8
  %1009 = icmp sgt i64 %1006, 3
  br i1 %1009, label %1010, label %1021
1010:
  %1011 = phi i64 [ %1018, %1010 ], [ 0, %1005 ]
  %1012 = shl nsw i64 %1011, 3
  %1013 = add nsw i64 %1012, %990
  %1014 = add nsw i64 %1012, %1007
  %1015 = inttoptr i64 %1013 to ptr
  %1016 = load <4 x i64>, ptr %1015, align 8
  %1017 = inttoptr i64 %1014 to ptr
  store <4 x i64> %1016, ptr %1017, align 8
  %1018 = add nuw nsw i64 %1011, 4
  %1019 = add nuw nsw i64 %1011, 8
  %1020 = icmp sgt i64 %1019, %1006
  br i1 %1020, label %1021, label %1010
1021:
  %1022 = phi i64 [ 0, %1005 ], [ %1018, %1010 ]
  %1023 = and i64 %1006, 2
  %1024 = icmp eq i64 %1023, 0
  br i1 %1024, label %1033, label %1025
1025:
  %1026 = shl nsw i64 %1022, 3
  %1027 = add nsw i64 %1026, %990
  %1028 = add nsw i64 %1026, %1007
  %1029 = inttoptr i64 %1027 to ptr
  %1030 = load <2 x i64>, ptr %1029, align 8
  %1031 = inttoptr i64 %1028 to ptr
  store <2 x i64> %1030, ptr %1031, align 8
  %1032 = add nsw i64 %1022, 2
  br label %1033
1033:
  %1034 = phi i64 [ %1032, %1025 ], [ %1022, %1021 ]
  %1035 = and i64 %1006, 1
  %1036 = icmp eq i64 %1035, 0
  br i1 %1036, label %1338, label %1037
1037:
  %1038 = shl i64 %1034, 3
  %1039 = add i64 %1038, %990
  %1040 = inttoptr i64 %1039 to ptr
  %1041 = load i64, ptr %1040, align 8
  %1042 = add i64 %1038, %1007
  %1043 = inttoptr i64 %1042 to ptr
  store i64 %1041, ptr %1043, align 8
  br label %1338
1044:
  %1045 = phi i64 [ %1046, %993 ], [ 8, %934 ]
  %1046 = add nsw i64 %1045, -1
  %1047 = load i64, ptr %17, align 8
  %1048 = add nsw i64 %1047, -7046029254386353131
  store i64 %1048, ptr %17, align 8
  %1049 = add i64 %1047, 4354685564936845354
  %1050 = lshr i64 %1049, 32
  %1051 = xor i64 %1050, %1049
  %1052 = mul i64 %1051, -2960836687051489901
  %1053 = lshr i64 %1052, 32
  %1054 = xor i64 %1053, %1052
  %1055 = mul i64 %1054, -2960836687051489901
  %1056 = lshr i64 %1055, 32
  %1057 = xor i64 %1056, %1055
  %1058 = urem i64 %1057, %932
  %1059 = load i64, ptr %41, align 8
  %1060 = inttoptr i64 %1059 to ptr
  %1061 = load i64, ptr %1060, align 8
  %1062 = load i64, ptr %13, align 8
  %1063 = inttoptr i64 %1062 to ptr
  %1064 = load i64, ptr %1063, align 8
  %1065 = load i64, ptr %15, align 8
  %1066 = icmp eq i64 %1065, 0
  %1067 = tail call i64 @llvm.smin.i64(i64 %1061, i64 1)
  %1068 = select i1 %1066, i64 %1067, i64 %1061
  %1069 = mul nsw i64 %1068, %1064
  %1070 = icmp slt i64 %1058, %1069
  br i1 %1070, label %964, label %936
1071:
  %1072 = load i64, ptr %53, align 8
  %1073 = load i64, ptr %38, align 8
  %1074 = xor i64 %381, -1
  %1075 = shl i64 %1074, 3
  %1076 = mul i64 %1075, %1073
  %1077 = add nsw i64 %1076, %1072
  %1078 = load i64, ptr %19, align 8
  %1079 = icmp sgt i64 %1073, 3
  br i1 %1079, label %1080, label %1091
1080:
  %1081 = phi i64 [ %1088, %1080 ], [ 0, %1071 ]
  %1082 = shl nsw i64 %1081, 3
  %1083 = add nsw i64 %1082, %1077
  %1084 = add nsw i64 %1082, %1078
  %1085 = inttoptr i64 %1083 to ptr
  %1086 = load <4 x i64>, ptr %1085, align 8
  %1087 = inttoptr i64 %1084 to ptr
  store <4 x i64> %1086, ptr %1087, align 8
  %1088 = add nuw nsw i64 %1081, 4
  %1089 = add nuw nsw i64 %1081, 8
  %1090 = icmp sgt i64 %1089, %1073
  br i1 %1090, label %1091, label %1080
1091:
  %1092 = phi i64 [ 0, %1071 ], [ %1088, %1080 ]
  %1093 = and i64 %1073, 2
  %1094 = icmp eq i64 %1093, 0
  br i1 %1094, label %1103, label %1095
1095:
  %1096 = shl nsw i64 %1092, 3
  %1097 = add nsw i64 %1096, %1077
  %1098 = add nsw i64 %1096, %1078
  %1099 = inttoptr i64 %1097 to ptr
  %1100 = load <2 x i64>, ptr %1099, align 8
  %1101 = inttoptr i64 %1098 to ptr
  store <2 x i64> %1100, ptr %1101, align 8
  %1102 = add nsw i64 %1092, 2
  br label %1103
1103:
  %1104 = phi i64 [ %1102, %1095 ], [ %1092, %1091 ]
  %1105 = and i64 %1073, 1
  %1106 = icmp eq i64 %1105, 0
  br i1 %1106, label %1124, label %1107
1107:
  %1108 = shl i64 %1104, 3
  %1109 = add i64 %1108, %1077
  %1110 = inttoptr i64 %1109 to ptr
  %1111 = load i64, ptr %1110, align 8
  %1112 = add i64 %1108, %1078
  %1113 = inttoptr i64 %1112 to ptr
  store i64 %1111, ptr %1113, align 8
  br label %1124
1114:
  %1115 = load i64, ptr %37, align 8
  %1116 = shl nsw i64 %381, 3
  %1117 = load i64, ptr %38, align 8
  %1118 = add nsw i64 %1117, 4
  %1119 = mul nsw i64 %1118, %1116
  %1120 = add i64 %1115, 32
  %1121 = add i64 %1120, %1119
  %1122 = load i64, ptr %19, align 8
  %1123 = icmp sgt i64 %1117, 3
  br i1 %1123, label %1287, label %1298
1124:
  %1125 = phi i64 [ %1329, %1321 ], [ 0, %1103 ], [ 0, %1107 ]
  store i64 %1125, ptr %18, align 8
  %1126 = add i64 %379, 16
  %1127 = inttoptr i64 %1126 to ptr
  %1128 = load i64, ptr %1127, align 8
  %1129 = load i64, ptr %12, align 8
  %1130 = load i64, ptr %13, align 8
  %1131 = load i64, ptr %14, align 8
  %1132 = icmp sgt i64 %1131, 3
  br i1 %1132, label %1133, label %1144
1133:
  %1134 = phi i64 [ %1141, %1133 ], [ 0, %1124 ]
  %1135 = shl nsw i64 %1134, 3
  %1136 = add nsw i64 %1135, %1129
  %1137 = add nsw i64 %1135, %1130
  %1138 = inttoptr i64 %1136 to ptr
  %1139 = load <4 x i64>, ptr %1138, align 8
  %1140 = inttoptr i64 %1137 to ptr
  store <4 x i64> %1139, ptr %1140, align 8
  %1141 = add nuw nsw i64 %1134, 4
  %1142 = add nuw nsw i64 %1134, 8
  %1143 = icmp sgt i64 %1142, %1131
  br i1 %1143, label %1144, label %1133
1144:
  %1145 = phi i64 [ 0, %1124 ], [ %1141, %1133 ]
  %1146 = and i64 %1131, 2
  %1147 = icmp eq i64 %1146, 0
  br i1 %1147, label %1156, label %1148
1148:
  %1149 = shl nsw i64 %1145, 3
  %1150 = add nsw i64 %1149, %1129
  %1151 = add nsw i64 %1149, %1130
  %1152 = inttoptr i64 %1150 to ptr
  %1153 = load <2 x i64>, ptr %1152, align 8
  %1154 = inttoptr i64 %1151 to ptr
  store <2 x i64> %1153, ptr %1154, align 8
  %1155 = add nsw i64 %1145, 2
  br label %1156
1156:
  %1157 = phi i64 [ %1155, %1148 ], [ %1145, %1144 ]
  %1158 = and i64 %1131, 1
  %1159 = icmp eq i64 %1158, 0
  br i1 %1159, label %1167, label %1160
1160:
  %1161 = shl i64 %1157, 3
  %1162 = add i64 %1161, %1129
  %1163 = inttoptr i64 %1162 to ptr
  %1164 = load i64, ptr %1163, align 8
  %1165 = add i64 %1161, %1130
  %1166 = inttoptr i64 %1165 to ptr
  store i64 %1164, ptr %1166, align 8
  br label %1167
1167:
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %15, i8 0, i64 16, i1 false)
  %1168 = load i64, ptr %10, align 8
  %1169 = icmp eq i64 %1168, 0
  br i1 %1169, label %1170, label %1176
1170:
  %1171 = add i64 %379, 8
  %1172 = inttoptr i64 %1171 to ptr
  %1173 = load i64, ptr %1172, align 8
  store i64 %1173, ptr %17, align 8
  %1174 = load i64, ptr %11, align 8
  %1175 = add nsw i64 %1174, -7046029254386353131
  store i64 %1175, ptr %11, align 8
  br label %397
1176:
  %1177 = add i64 %1128, 4354685564936845354
  %1178 = lshr i64 %1177, 32
  %1179 = xor i64 %1178, %1177
  %1180 = mul i64 %1179, -2960836687051489901
  %1181 = lshr i64 %1180, 32
  %1182 = xor i64 %1181, %1180
  %1183 = mul i64 %1182, -2960836687051489901
  %1184 = lshr i64 %1183, 63
  store i64 %1184, ptr %15, align 8
  %1185 = add nsw i64 %1128, -2691343689449507777
  %1186 = lshr i64 %1185, 32
  %1187 = xor i64 %1186, %1185
  %1188 = mul i64 %1187, -2960836687051489901
  %1189 = lshr i64 %1188, 32
  %1190 = xor i64 %1189, %1188
  %1191 = mul i64 %1190, -2960836687051489901
  %1192 = icmp ult i64 %1191, 6148914694099828736
  br i1 %1192, label %1193, label %1223
1193:
  %1194 = add i64 %1128, 8709371129873690708
  %1195 = lshr i64 %1194, 32
  %1196 = xor i64 %1195, %1194
  %1197 = mul i64 %1196, -2960836687051489901
  %1198 = lshr i64 %1197, 32
  %1199 = xor i64 %1198, %1197
  %1200 = mul i64 %1199, -2960836687051489901
  %1201 = lshr i64 %1200, 32
  %1202 = xor i64 %1201, %1200
  %1203 = and i64 %1202, -2
  store i64 %1203, ptr %16, align 8
  %1204 = add i64 %1128, 1663341875487337577
  %1205 = lshr i64 %1204, 32
  %1206 = xor i64 %1205, %1204
  %1207 = mul i64 %1206, -2960836687051489901
  %1208 = lshr i64 %1207, 32
  %1209 = xor i64 %1208, %1207
  %1210 = mul i64 %1209, -2960836687051489901
  %1211 = icmp sgt i64 %1210, -1
  br i1 %1211, label %1223, label %1212
1212:
  %1213 = add nsw i64 %1128, -5382687378899015554
  %1214 = lshr i64 %1213, 32
  %1215 = xor i64 %1214, %1213
  %1216 = mul i64 %1215, -2960836687051489901
  %1217 = lshr i64 %1216, 32
  %1218 = xor i64 %1217, %1216
  %1219 = mul i64 %1218, -2960836687051489901
  %1220 = lshr i64 %1219, 32
  %1221 = xor i64 %1220, %1219
  %1222 = and i64 %1203, %1221
  store i64 %1222, ptr %16, align 8
  br label %1223
1223:
  %1224 = phi i64 [ %1204, %1212 ], [ %1194, %1193 ], [ %1177, %1176 ]
  %1225 = add nsw i64 %1224, -7046029254386353131
  store i64 %1225, ptr %17, align 8
  %1226 = add i64 %1224, 4354685564936845354
  %1227 = lshr i64 %1226, 32
  %1228 = xor i64 %1227, %1226
  %1229 = mul i64 %1228, -2960836687051489901
  %1230 = lshr i64 %1229, 32
  %1231 = xor i64 %1230, %1229
  %1232 = mul i64 %1231, -2960836687051489901
  %1233 = lshr i64 %1232, 62
  %1234 = mul nuw nsw i64 %1233, 10
  %1235 = load i64, ptr %14, align 8
  %1236 = icmp slt i64 %1235, 1
  br i1 %1236, label %1237, label %1270
1237:
  %1238 = add i64 %379, 8
  %1239 = inttoptr i64 %1238 to ptr
  %1240 = load i64, ptr %1239, align 8
  store i64 %1240, ptr %17, align 8
  %1241 = load i64, ptr %11, align 8
  %1242 = add nsw i64 %1241, -7046029254386353131
  store i64 %1242, ptr %11, align 8
  br label %383
1243:
  %1244 = add i64 %1274, 4354685564936845354
  %1245 = lshr i64 %1244, 32
  %1246 = xor i64 %1245, %1244
  %1247 = mul i64 %1246, -2960836687051489901
  %1248 = lshr i64 %1247, 32
  %1249 = xor i64 %1248, %1247
  %1250 = mul i64 %1249, -2960836687051489901
  %1251 = lshr i64 %1250, 63
  %1252 = lshr i64 %1275, 32
  %1253 = xor i64 %1252, %1275
  %1254 = mul i64 %1253, -2960836687051489901
  %1255 = lshr i64 %1254, 32
  %1256 = xor i64 %1255, %1254
  %1257 = mul i64 %1256, -2960836687051489901
  %1258 = lshr i64 %1257, 63
  %1259 = add nuw nsw i64 %1251, %1258
  %1260 = shl nuw nsw i64 %1259, 2
  %1261 = shl nuw nsw i64 1, %1260
  br label %1262
1262:
  %1263 = phi i64 [ %1261, %1243 ], [ 0, %1270 ]
  %1264 = load i64, ptr %13, align 8
  %1265 = add i64 %1264, %1273
  %1266 = inttoptr i64 %1265 to ptr
  %1267 = load i64, ptr %1266, align 8
  %1268 = mul nsw i64 %1267, %1263
  store i64 %1268, ptr %1266, align 8
  %1269 = icmp eq i64 %1235, %1272
  br i1 %1269, label %1330, label %1270
1270:
  %1271 = phi i64 [ %1272, %1262 ], [ 0, %1223 ]
  %1272 = add nuw nsw i64 %1271, 1
  %1273 = shl i64 %1271, 3
  %1274 = load i64, ptr %17, align 8
  %1275 = add i64 %1274, -2691343689449507777
  store i64 %1275, ptr %17, align 8
  %1276 = add i64 %1274, 8709371129873690708
  %1277 = lshr i64 %1276, 32
  %1278 = xor i64 %1277, %1276
  %1279 = mul i64 %1278, -2960836687051489901
  %1280 = lshr i64 %1279, 32
  %1281 = xor i64 %1280, %1279
  %1282 = mul i64 %1281, -2960836687051489901
  %1283 = lshr i64 %1282, 32
  %1284 = mul nuw nsw i64 %1283, 100
  %1285 = lshr i64 %1284, 32
  %1286 = icmp samesign ult i64 %1285, %1234
  br i1 %1286, label %1262, label %1243
1287:
  %1288 = phi i64 [ %1295, %1287 ], [ 0, %1114 ]
  %1289 = shl nsw i64 %1288, 3
  %1290 = add nsw i64 %1289, %1121
  %1291 = add nsw i64 %1289, %1122
  %1292 = inttoptr i64 %1290 to ptr
  %1293 = load <4 x i64>, ptr %1292, align 8
  %1294 = inttoptr i64 %1291 to ptr
  store <4 x i64> %1293, ptr %1294, align 8
  %1295 = add nuw nsw i64 %1288, 4
  %1296 = add nuw nsw i64 %1288, 8
  %1297 = icmp sgt i64 %1296, %1117
  br i1 %1297, label %1298, label %1287
1298:
  %1299 = phi i64 [ 0, %1114 ], [ %1295, %1287 ]
  %1300 = and i64 %1117, 2
  %1301 = icmp eq i64 %1300, 0
  br i1 %1301, label %1310, label %1302
1302:
  %1303 = shl nsw i64 %1299, 3
  %1304 = add nsw i64 %1303, %1121
  %1305 = add nsw i64 %1303, %1122
  %1306 = inttoptr i64 %1304 to ptr
  %1307 = load <2 x i64>, ptr %1306, align 8
  %1308 = inttoptr i64 %1305 to ptr
  store <2 x i64> %1307, ptr %1308, align 8
  %1309 = add nsw i64 %1299, 2
  br label %1310
1310:
  %1311 = phi i64 [ %1309, %1302 ], [ %1299, %1298 ]
  %1312 = and i64 %1117, 1
  %1313 = icmp eq i64 %1312, 0
  br i1 %1313, label %1321, label %1314
1314:
  %1315 = shl i64 %1311, 3
  %1316 = add i64 %1315, %1121
  %1317 = inttoptr i64 %1316 to ptr
  %1318 = load i64, ptr %1317, align 8
  %1319 = add i64 %1315, %1122
  %1320 = inttoptr i64 %1319 to ptr
  store i64 %1318, ptr %1320, align 8
  br label %1321
1321:
  %1322 = load i64, ptr %37, align 8
  %1323 = load i64, ptr %38, align 8
  %1324 = add nsw i64 %1323, 4
  %1325 = mul nsw i64 %1324, %1116
  %1326 = add i64 %1322, 24
  %1327 = add i64 %1326, %1325
  %1328 = inttoptr i64 %1327 to ptr
  %1329 = load i64, ptr %1328, align 8
  br label %1124
1330:
  %1331 = load i64, ptr %10, align 8
  %1332 = icmp eq i64 %1331, 0
  %1333 = add i64 %379, 8
  %1334 = inttoptr i64 %1333 to ptr
  %1335 = load i64, ptr %1334, align 8
  store i64 %1335, ptr %17, align 8
  %1336 = load i64, ptr %11, align 8
  %1337 = add nsw i64 %1336, -7046029254386353131
  store i64 %1337, ptr %11, align 8
  br i1 %1332, label %397, label %383
1338:
  %1339 = load i64, ptr %18, align 8
  %1340 = add nsw i64 %1339, 1
  store i64 %1340, ptr %18, align 8
  %1341 = load i64, ptr %44, align 8
  %1342 = load i64, ptr %45, align 8
  %1343 = add i64 %1342, %966
  %1344 = inttoptr i64 %1343 to ptr
  %1345 = load i64, ptr %1344, align 8
  %1346 = add nsw i64 %1345, 1
  store i64 %1346, ptr %1344, align 8
  %1347 = load i64, ptr %46, align 8
  %1348 = add nsw i64 %1347, 1
  store i64 %1348, ptr %46, align 8
  %1349 = load i64, ptr %47, align 8
  %1350 = load i64, ptr %18, align 8
  %1351 = tail call i64 @llvm.smax.i64(i64 %1350, i64 %1349)
  store i64 %1351, ptr %47, align 8
  %1352 = load i64, ptr %9, align 8
  %1353 = add i64 %1352, 24
  %1354 = inttoptr i64 %1353 to ptr
  store i64 %1350, ptr %1354, align 8
  %1355 = load i64, ptr %19, align 8
  %1356 = load i64, ptr %20, align 8
  %1357 = inttoptr i64 %1356 to ptr
  %1358 = tail call i64 %1357(i64 %21, i64 %1, i64 %1355, i64 %1341)
  %1359 = load i64, ptr %22, align 8
  %1360 = inttoptr i64 %1359 to ptr
  %1361 = load i64, ptr %1360, align 8
  %1362 = icmp eq i64 %1361, 0
  %1363 = select i1 %1362, i64 %1358, i64 1
  %1364 = icmp eq i64 %1363, 0
  br i1 %1364, label %415, label %1365
1365:
  %1366 = phi i64 [ %411, %397 ], [ %444, %435 ], [ %1363, %1338 ]
  %1367 = add i64 %1366, -3
  %1368 = icmp ult i64 %1367, 2
  br i1 %1368, label %1369, label %1376
1369:
  %1370 = load i64, ptr %8, align 8
  %1371 = icmp eq i64 %1370, 0
  br i1 %1371, label %1376, label %1372
1372:
  %1373 = load i64, ptr %4, align 8
  %1374 = add nsw i64 %1373, 1
  store i64 %1374, ptr %4, align 8
  %1375 = icmp slt i64 %1374, %2
  br i1 %1375, label %54, label %1376
1376:
  %1377 = phi i64 [ 0, %3 ], [ %1366, %1365 ], [ %1366, %1369 ], [ 0, %1372 ]
  ret i64 %1377
}
define i64 @retrace(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 32
  %5 = load i64, ptr %4, align 8
  %6 = getelementptr i8, ptr %0, i64 424
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 264
  %9 = getelementptr i8, ptr %0, i64 400
  %10 = getelementptr i8, ptr %0, i64 40
  %11 = getelementptr i8, ptr %0, i64 408
  %12 = getelementptr i8, ptr %0, i64 416
  %13 = getelementptr i8, ptr %0, i64 272
  %14 = getelementptr i8, ptr %0, i64 392
  %15 = getelementptr i8, ptr %0, i64 360
  %16 = shl nsw i64 %5, 3
  %17 = getelementptr i8, ptr %0, i64 384
  %18 = icmp sgt i64 %5, 3
  %19 = and i64 %5, 2
  %20 = icmp eq i64 %19, 0
  %21 = and i64 %5, 1
  %22 = icmp eq i64 %21, 0
  %23 = getelementptr i8, ptr %0, i64 440
  %24 = getelementptr i8, ptr %0, i64 56
  %25 = ptrtoint ptr %0 to i64
  %26 = getelementptr i8, ptr %0, i64 288
  %27 = getelementptr i8, ptr %0, i64 320
  %28 = getelementptr i8, ptr %0, i64 296
  %29 = getelementptr i8, ptr %0, i64 328
  %30 = getelementptr i8, ptr %0, i64 24
  %31 = getelementptr i8, ptr %0, i64 368
  br label %32
32:
  %33 = phi i64 [ %5, %3 ], [ %545, %542 ]
  %34 = phi i64 [ %7, %3 ], [ %548, %542 ]
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = icmp slt i64 %36, 0
  br i1 %37, label %38, label %80
38:
  %39 = load i64, ptr %24, align 8
  %40 = xor i64 %36, -1
  %41 = shl i64 %33, 3
  %42 = mul i64 %41, %40
  %43 = add nsw i64 %39, %42
  %44 = load i64, ptr %15, align 8
  %45 = icmp sgt i64 %33, 3
  br i1 %45, label %46, label %57
46:
  %47 = phi i64 [ %54, %46 ], [ 0, %38 ]
  %48 = shl nsw i64 %47, 3
  %49 = add nsw i64 %48, %43
  %50 = add nsw i64 %48, %44
  %51 = inttoptr i64 %49 to ptr
  %52 = load <4 x i64>, ptr %51, align 8
  %53 = inttoptr i64 %50 to ptr
  store <4 x i64> %52, ptr %53, align 8
  %54 = add nuw nsw i64 %47, 4
  %55 = add nuw nsw i64 %47, 8
  %56 = icmp sgt i64 %55, %33
  br i1 %56, label %57, label %46
57:
  %58 = phi i64 [ 0, %38 ], [ %54, %46 ]
  %59 = and i64 %33, 2
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %69, label %61
61:
  %62 = shl nsw i64 %58, 3
  %63 = add nsw i64 %62, %43
  %64 = add nsw i64 %62, %44
  %65 = inttoptr i64 %63 to ptr
  %66 = load <2 x i64>, ptr %65, align 8
  %67 = inttoptr i64 %64 to ptr
  store <2 x i64> %66, ptr %67, align 8
  %68 = add nsw i64 %58, 2
  br label %69
69:
  %70 = phi i64 [ %68, %61 ], [ %58, %57 ]
  %71 = and i64 %33, 1
  %72 = icmp eq i64 %71, 0
  br i1 %72, label %89, label %73
73:
  %74 = shl i64 %70, 3
  %75 = add i64 %74, %43
  %76 = inttoptr i64 %75 to ptr
  %77 = load i64, ptr %76, align 8
  %78 = add i64 %74, %44
  %79 = inttoptr i64 %78 to ptr
  store i64 %77, ptr %79, align 8
  br label %89
80:
  %81 = load i64, ptr %23, align 8
  %82 = shl nsw i64 %36, 3
  %83 = add nsw i64 %33, 4
  %84 = mul nsw i64 %82, %83
  %85 = add i64 %84, 32
  %86 = add i64 %85, %81
  %87 = load i64, ptr %15, align 8
  %88 = icmp sgt i64 %33, 3
  br i1 %88, label %240, label %251
89:
  %90 = phi i64 [ %282, %274 ], [ 0, %69 ], [ 0, %73 ]
  store i64 %90, ptr %17, align 8
  %91 = add i64 %34, 16
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = load i64, ptr %8, align 8
  %95 = load i64, ptr %9, align 8
  %96 = load i64, ptr %10, align 8
  %97 = icmp sgt i64 %96, 3
  br i1 %97, label %98, label %109
98:
  %99 = phi i64 [ %106, %98 ], [ 0, %89 ]
  %100 = shl nsw i64 %99, 3
  %101 = add nsw i64 %100, %94
  %102 = add nsw i64 %100, %95
  %103 = inttoptr i64 %101 to ptr
  %104 = load <4 x i64>, ptr %103, align 8
  %105 = inttoptr i64 %102 to ptr
  store <4 x i64> %104, ptr %105, align 8
  %106 = add nuw nsw i64 %99, 4
  %107 = add nuw nsw i64 %99, 8
  %108 = icmp sgt i64 %107, %96
  br i1 %108, label %109, label %98
109:
  %110 = phi i64 [ 0, %89 ], [ %106, %98 ]
  %111 = and i64 %96, 2
  %112 = icmp eq i64 %111, 0
  br i1 %112, label %121, label %113
113:
  %114 = shl nsw i64 %110, 3
  %115 = add nsw i64 %114, %94
  %116 = add nsw i64 %114, %95
  %117 = inttoptr i64 %115 to ptr
  %118 = load <2 x i64>, ptr %117, align 8
  %119 = inttoptr i64 %116 to ptr
  store <2 x i64> %118, ptr %119, align 8
  %120 = add nsw i64 %110, 2
  br label %121
121:
  %122 = phi i64 [ %120, %113 ], [ %110, %109 ]
  %123 = and i64 %96, 1
  %124 = icmp eq i64 %123, 0
  br i1 %124, label %132, label %125
125:
  %126 = shl i64 %122, 3
  %127 = add i64 %126, %94
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = add i64 %126, %95
  %131 = inttoptr i64 %130 to ptr
  store i64 %129, ptr %131, align 8
  br label %132
132:
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %11, i8 0, i64 16, i1 false)
  %133 = load i64, ptr %13, align 8
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %283, label %135
135:
  %136 = add i64 %93, 4354685564936845354
  %137 = lshr i64 %136, 32
  %138 = xor i64 %137, %136
  %139 = mul i64 %138, -2960836687051489901
  %140 = lshr i64 %139, 32
  %141 = xor i64 %140, %139
  %142 = mul i64 %141, -2960836687051489901
  %143 = lshr i64 %142, 63
  store i64 %143, ptr %11, align 8
  %144 = add nsw i64 %93, -2691343689449507777
  %145 = lshr i64 %144, 32
  %146 = xor i64 %145, %144
  %147 = mul i64 %146, -2960836687051489901
  %148 = lshr i64 %147, 32
  %149 = xor i64 %148, %147
  %150 = mul i64 %149, -2960836687051489901
  %151 = icmp ult i64 %150, 6148914694099828736
  br i1 %151, label %152, label %182
152:
  %153 = add i64 %93, 8709371129873690708
  %154 = lshr i64 %153, 32
  %155 = xor i64 %154, %153
  %156 = mul i64 %155, -2960836687051489901
  %157 = lshr i64 %156, 32
  %158 = xor i64 %157, %156
  %159 = mul i64 %158, -2960836687051489901
  %160 = lshr i64 %159, 32
  %161 = xor i64 %160, %159
  %162 = and i64 %161, -2
  store i64 %162, ptr %12, align 8
  %163 = add i64 %93, 1663341875487337577
  %164 = lshr i64 %163, 32
  %165 = xor i64 %164, %163
  %166 = mul i64 %165, -2960836687051489901
  %167 = lshr i64 %166, 32
  %168 = xor i64 %167, %166
  %169 = mul i64 %168, -2960836687051489901
  %170 = icmp sgt i64 %169, -1
  br i1 %170, label %182, label %171
171:
  %172 = add nsw i64 %93, -5382687378899015554
  %173 = lshr i64 %172, 32
  %174 = xor i64 %173, %172
  %175 = mul i64 %174, -2960836687051489901
  %176 = lshr i64 %175, 32
  %177 = xor i64 %176, %175
  %178 = mul i64 %177, -2960836687051489901
  %179 = lshr i64 %178, 32
  %180 = xor i64 %179, %178
  %181 = and i64 %162, %180
  store i64 %181, ptr %12, align 8
  br label %182
182:
  %183 = phi i64 [ %163, %171 ], [ %153, %152 ], [ %136, %135 ]
  %184 = add nsw i64 %183, -7046029254386353131
  store i64 %184, ptr %14, align 8
  %185 = add i64 %183, 4354685564936845354
  %186 = lshr i64 %185, 32
  %187 = xor i64 %186, %185
  %188 = mul i64 %187, -2960836687051489901
  %189 = lshr i64 %188, 32
  %190 = xor i64 %189, %188
  %191 = mul i64 %190, -2960836687051489901
  %192 = lshr i64 %191, 62
  %193 = mul nuw nsw i64 %192, 10
  %194 = load i64, ptr %10, align 8
  %195 = icmp slt i64 %194, 1
  br i1 %195, label %283, label %223
196:
  %197 = add i64 %227, 4354685564936845354
  %198 = lshr i64 %197, 32
  %199 = xor i64 %198, %197
  %200 = mul i64 %199, -2960836687051489901
  %201 = lshr i64 %200, 32
  %202 = xor i64 %201, %200
  %203 = mul i64 %202, -2960836687051489901
  %204 = lshr i64 %203, 63
  %205 = lshr i64 %228, 32
  %206 = xor i64 %205, %228
  %207 = mul i64 %206, -2960836687051489901
  %208 = lshr i64 %207, 32
  %209 = xor i64 %208, %207
  %210 = mul i64 %209, -2960836687051489901
  %211 = lshr i64 %210, 63
  %212 = add nuw nsw i64 %204, %211
  %213 = shl nuw nsw i64 %212, 2
  %214 = shl nuw nsw i64 1, %213
  br label %215
215:
  %216 = phi i64 [ %214, %196 ], [ 0, %223 ]
  %217 = load i64, ptr %9, align 8
  %218 = add i64 %217, %226
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = mul nsw i64 %220, %216
  store i64 %221, ptr %219, align 8
  %222 = icmp eq i64 %194, %225
  br i1 %222, label %283, label %223
223:
  %224 = phi i64 [ %225, %215 ], [ 0, %182 ]
  %225 = add nuw nsw i64 %224, 1
  %226 = shl i64 %224, 3
  %227 = load i64, ptr %14, align 8
  %228 = add i64 %227, -2691343689449507777
  store i64 %228, ptr %14, align 8
  %229 = add i64 %227, 8709371129873690708
  %230 = lshr i64 %229, 32
  %231 = xor i64 %230, %229
  %232 = mul i64 %231, -2960836687051489901
  %233 = lshr i64 %232, 32
  %234 = xor i64 %233, %232
  %235 = mul i64 %234, -2960836687051489901
  %236 = lshr i64 %235, 32
  %237 = mul nuw nsw i64 %236, 100
  %238 = lshr i64 %237, 32
  %239 = icmp samesign ult i64 %238, %193
  br i1 %239, label %215, label %196
240:
  %241 = phi i64 [ %248, %240 ], [ 0, %80 ]
  %242 = shl nsw i64 %241, 3
  %243 = add nsw i64 %242, %86
  %244 = add nsw i64 %242, %87
  %245 = inttoptr i64 %243 to ptr
  %246 = load <4 x i64>, ptr %245, align 8
  %247 = inttoptr i64 %244 to ptr
  store <4 x i64> %246, ptr %247, align 8
  %248 = add nuw nsw i64 %241, 4
  %249 = add nuw nsw i64 %241, 8
  %250 = icmp sgt i64 %249, %33
  br i1 %250, label %251, label %240
251:
  %252 = phi i64 [ 0, %80 ], [ %248, %240 ]
  %253 = and i64 %33, 2
  %254 = icmp eq i64 %253, 0
  br i1 %254, label %263, label %255
255:
  %256 = shl nsw i64 %252, 3
  %257 = add nsw i64 %256, %86
  %258 = add nsw i64 %256, %87
  %259 = inttoptr i64 %257 to ptr
  %260 = load <2 x i64>, ptr %259, align 8
  %261 = inttoptr i64 %258 to ptr
  store <2 x i64> %260, ptr %261, align 8
  %262 = add nsw i64 %252, 2
  br label %263
263:
  %264 = phi i64 [ %262, %255 ], [ %252, %251 ]
  %265 = and i64 %33, 1
  %266 = icmp eq i64 %265, 0
  br i1 %266, label %274, label %267
267:
  %268 = shl i64 %264, 3
  %269 = add i64 %268, %86
  %270 = inttoptr i64 %269 to ptr
  %271 = load i64, ptr %270, align 8
  %272 = add i64 %268, %87
  %273 = inttoptr i64 %272 to ptr
  store i64 %271, ptr %273, align 8
  br label %274
274:
  %275 = load i64, ptr %23, align 8
  %276 = load i64, ptr %4, align 8
  %277 = add nsw i64 %276, 4
  %278 = mul nsw i64 %277, %82
  %279 = add i64 %275, 24
  %280 = add i64 %279, %278
  %281 = inttoptr i64 %280 to ptr
  %282 = load i64, ptr %281, align 8
  br label %89
283:
  %284 = add i64 %34, 8
  %285 = inttoptr i64 %284 to ptr
  %286 = load i64, ptr %285, align 8
  store i64 %286, ptr %14, align 8
  %287 = load i64, ptr %15, align 8
  %288 = load i64, ptr %17, align 8
  %289 = mul nsw i64 %288, %16
  %290 = add nsw i64 %289, %2
  br i1 %18, label %502, label %513
291:
  %292 = load i64, ptr %15, align 8
  %293 = load i64, ptr %0, align 8
  %294 = inttoptr i64 %293 to ptr
  %295 = tail call i64 %294(i64 %25, i64 %1, i64 %292)
  %296 = load i64, ptr %26, align 8
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = icmp eq i64 %298, 0
  %300 = select i1 %299, i64 %295, i64 1
  %301 = icmp eq i64 %300, 0
  br i1 %301, label %302, label %549
302:
  %303 = load i64, ptr %10, align 8
  %304 = icmp slt i64 %303, 1
  br i1 %304, label %549, label %305
305:
  %306 = load i64, ptr %27, align 8
  %307 = load i64, ptr %9, align 8
  %308 = load i64, ptr %11, align 8
  %309 = icmp eq i64 %308, 0
  br label %310
310:
  %311 = phi i64 [ 0, %305 ], [ %324, %310 ]
  %312 = phi i64 [ 0, %305 ], [ %313, %310 ]
  %313 = add nuw nsw i64 %312, 1
  %314 = shl i64 %312, 3
  %315 = add i64 %314, %306
  %316 = inttoptr i64 %315 to ptr
  %317 = load i64, ptr %316, align 8
  %318 = add i64 %314, %307
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  %321 = tail call i64 @llvm.smin.i64(i64 %317, i64 1)
  %322 = select i1 %309, i64 %321, i64 %317
  %323 = mul nsw i64 %322, %320
  %324 = add nsw i64 %323, %311
  %325 = icmp eq i64 %313, %303
  br i1 %325, label %326, label %310
326:
  %327 = icmp eq i64 %324, 0
  br i1 %327, label %549, label %442
328:
  %329 = phi i64 [ %343, %328 ], [ 0, %442 ]
  %330 = phi i64 [ %344, %328 ], [ 0, %442 ]
  %331 = phi i64 [ %342, %328 ], [ %456, %442 ]
  %332 = shl i64 %330, 3
  %333 = add i64 %332, %457
  %334 = inttoptr i64 %333 to ptr
  %335 = load i64, ptr %334, align 8
  %336 = add i64 %332, %460
  %337 = inttoptr i64 %336 to ptr
  %338 = load i64, ptr %337, align 8
  %339 = tail call i64 @llvm.smin.i64(i64 %335, i64 1)
  %340 = select i1 %464, i64 %339, i64 %335
  %341 = mul nsw i64 %340, %338
  %342 = sub nsw i64 %331, %341
  %343 = add nsw i64 %335, %329
  %344 = add nuw nsw i64 %330, 1
  %345 = shl i64 %344, 3
  %346 = add i64 %345, %457
  %347 = inttoptr i64 %346 to ptr
  %348 = load i64, ptr %347, align 8
  %349 = add i64 %345, %460
  %350 = inttoptr i64 %349 to ptr
  %351 = load i64, ptr %350, align 8
  %352 = tail call i64 @llvm.smin.i64(i64 %348, i64 1)
  %353 = select i1 %464, i64 %352, i64 %348
  %354 = mul nsw i64 %353, %351
  %355 = icmp slt i64 %342, %354
  br i1 %355, label %356, label %328
356:
  %357 = phi i64 [ 0, %442 ], [ %343, %328 ]
  %358 = phi i64 [ 0, %442 ], [ %345, %328 ]
  %359 = add i64 %358, %457
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  store i64 %447, ptr %14, align 8
  %362 = add nsw i64 %445, -2691343689449507777
  %363 = lshr i64 %362, 32
  %364 = xor i64 %363, %362
  %365 = mul i64 %364, -2960836687051489901
  %366 = lshr i64 %365, 32
  %367 = xor i64 %366, %365
  %368 = mul i64 %367, -2960836687051489901
  %369 = lshr i64 %368, 32
  %370 = mul i64 %361, %369
  %371 = lshr i64 %370, 32
  %372 = add nsw i64 %371, %357
  %373 = load i64, ptr %28, align 8
  %374 = load i64, ptr %4, align 8
  %375 = shl nsw i64 %374, 3
  %376 = load i64, ptr %29, align 8
  %377 = shl i64 %372, 3
  %378 = add i64 %376, %377
  %379 = inttoptr i64 %378 to ptr
  %380 = load i64, ptr %379, align 8
  %381 = mul nsw i64 %375, %380
  %382 = add nsw i64 %381, %373
  %383 = load i64, ptr %12, align 8
  %384 = icmp eq i64 %383, 0
  br i1 %384, label %397, label %385
385:
  %386 = load i64, ptr %15, align 8
  %387 = load i64, ptr %30, align 8
  %388 = inttoptr i64 %387 to ptr
  %389 = tail call i64 %388(i64 %25, i64 %1, i64 %386, i64 %382)
  %390 = load i64, ptr %12, align 8
  %391 = and i64 %390, %389
  %392 = icmp ne i64 %391, 0
  %393 = icmp samesign ugt i64 %443, 1
  %394 = select i1 %392, i1 %393, i1 false
  br i1 %394, label %442, label %395
395:
  %396 = load i64, ptr %4, align 8
  br label %397
397:
  %398 = phi i64 [ %396, %395 ], [ %374, %356 ]
  %399 = load i64, ptr %31, align 8
  %400 = load i64, ptr %15, align 8
  store i64 %399, ptr %15, align 8
  store i64 %400, ptr %31, align 8
  %401 = icmp sgt i64 %398, 3
  br i1 %401, label %402, label %413
402:
  %403 = phi i64 [ %410, %402 ], [ 0, %397 ]
  %404 = shl nsw i64 %403, 3
  %405 = add nsw i64 %404, %382
  %406 = add nsw i64 %404, %399
  %407 = inttoptr i64 %405 to ptr
  %408 = load <4 x i64>, ptr %407, align 8
  %409 = inttoptr i64 %406 to ptr
  store <4 x i64> %408, ptr %409, align 8
  %410 = add nuw nsw i64 %403, 4
  %411 = add nuw nsw i64 %403, 8
  %412 = icmp sgt i64 %411, %398
  br i1 %412, label %413, label %402
413:
  %414 = phi i64 [ 0, %397 ], [ %410, %402 ]
  %415 = and i64 %398, 2
  %416 = icmp eq i64 %415, 0
  br i1 %416, label %425, label %417
417:
  %418 = shl nsw i64 %414, 3
  %419 = add nsw i64 %418, %382
  %420 = add nsw i64 %418, %399
  %421 = inttoptr i64 %419 to ptr
  %422 = load <2 x i64>, ptr %421, align 8
  %423 = inttoptr i64 %420 to ptr
  store <2 x i64> %422, ptr %423, align 8
  %424 = add nsw i64 %414, 2
  br label %425
425:
  %426 = phi i64 [ %424, %417 ], [ %414, %413 ]
  %427 = and i64 %398, 1
  %428 = icmp eq i64 %427, 0
  br i1 %428, label %436, label %429
429:
  %430 = shl i64 %426, 3
  %431 = add i64 %430, %382
  %432 = inttoptr i64 %431 to ptr
  %433 = load i64, ptr %432, align 8
  %434 = add i64 %430, %399
  %435 = inttoptr i64 %434 to ptr
  store i64 %433, ptr %435, align 8
  br label %436
436:
  %437 = load i64, ptr %17, align 8
  %438 = add nsw i64 %437, 1
  store i64 %438, ptr %17, align 8
  %439 = load i64, ptr %15, align 8
  %440 = mul nsw i64 %438, %16
  %441 = add nsw i64 %440, %2
  br i1 %18, label %469, label %480
442:
  %443 = phi i64 [ %444, %385 ], [ 8, %326 ]
  %444 = add nsw i64 %443, -1
  %445 = load i64, ptr %14, align 8
  %446 = add nsw i64 %445, -7046029254386353131
  store i64 %446, ptr %14, align 8
  %447 = add i64 %445, 4354685564936845354
  %448 = lshr i64 %447, 32
  %449 = xor i64 %448, %447
  %450 = mul i64 %449, -2960836687051489901
  %451 = lshr i64 %450, 32
  %452 = xor i64 %451, %450
  %453 = mul i64 %452, -2960836687051489901
  %454 = lshr i64 %453, 32
  %455 = xor i64 %454, %453
  %456 = urem i64 %455, %324
  %457 = load i64, ptr %27, align 8
  %458 = inttoptr i64 %457 to ptr
  %459 = load i64, ptr %458, align 8
  %460 = load i64, ptr %9, align 8
  %461 = inttoptr i64 %460 to ptr
  %462 = load i64, ptr %461, align 8
  %463 = load i64, ptr %11, align 8
  %464 = icmp eq i64 %463, 0
  %465 = tail call i64 @llvm.smin.i64(i64 %459, i64 1)
  %466 = select i1 %464, i64 %465, i64 %459
  %467 = mul nsw i64 %466, %462
  %468 = icmp slt i64 %456, %467
  br i1 %468, label %356, label %328
469:
  %470 = phi i64 [ %477, %469 ], [ 0, %436 ]
  %471 = shl nsw i64 %470, 3
  %472 = add nsw i64 %471, %439
  %473 = add nsw i64 %471, %441
  %474 = inttoptr i64 %472 to ptr
  %475 = load <4 x i64>, ptr %474, align 8
  %476 = inttoptr i64 %473 to ptr
  store <4 x i64> %475, ptr %476, align 8
  %477 = add nuw nsw i64 %470, 4
  %478 = add nuw nsw i64 %470, 8
  %479 = icmp sgt i64 %478, %5
  br i1 %479, label %480, label %469
480:
  %481 = phi i64 [ 0, %436 ], [ %477, %469 ]
  br i1 %20, label %490, label %482
482:
  %483 = shl nsw i64 %481, 3
  %484 = add nsw i64 %483, %439
  %485 = add nsw i64 %483, %441
  %486 = inttoptr i64 %484 to ptr
  %487 = load <2 x i64>, ptr %486, align 8
  %488 = inttoptr i64 %485 to ptr
  store <2 x i64> %487, ptr %488, align 8
  %489 = add nsw i64 %481, 2
  br label %490
490:
  %491 = phi i64 [ %489, %482 ], [ %481, %480 ]
  br i1 %22, label %538, label %492
492:
  %493 = shl i64 %491, 3
  %494 = add i64 %493, %439
  %495 = inttoptr i64 %494 to ptr
  %496 = load i64, ptr %495, align 8
  %497 = add i64 %493, %441
  %498 = inttoptr i64 %497 to ptr
  store i64 %496, ptr %498, align 8
  br label %538
499:
  %500 = load i64, ptr %35, align 8
  %501 = icmp slt i64 %500, 0
  br i1 %501, label %549, label %542
502:
  %503 = phi i64 [ %510, %502 ], [ 0, %283 ]
  %504 = shl nsw i64 %503, 3
  %505 = add nsw i64 %504, %287
  %506 = add nsw i64 %504, %290
  %507 = inttoptr i64 %505 to ptr
  %508 = load <4 x i64>, ptr %507, align 8
  %509 = inttoptr i64 %506 to ptr
  store <4 x i64> %508, ptr %509, align 8
  %510 = add nuw nsw i64 %503, 4
  %511 = add nuw nsw i64 %503, 8
  %512 = icmp sgt i64 %511, %5
  br i1 %512, label %513, label %502
513:
  %514 = phi i64 [ 0, %283 ], [ %510, %502 ]
  br i1 %20, label %523, label %515
515:
  %516 = shl nsw i64 %514, 3
  %517 = add nsw i64 %516, %287
  %518 = add nsw i64 %516, %290
  %519 = inttoptr i64 %517 to ptr
  %520 = load <2 x i64>, ptr %519, align 8
  %521 = inttoptr i64 %518 to ptr
  store <2 x i64> %520, ptr %521, align 8
  %522 = add nsw i64 %514, 2
  br label %523
523:
  %524 = phi i64 [ %522, %515 ], [ %514, %513 ]
  br i1 %22, label %532, label %525
525:
  %526 = shl i64 %524, 3
  %527 = add i64 %526, %287
  %528 = inttoptr i64 %527 to ptr
  %529 = load i64, ptr %528, align 8
  %530 = add i64 %526, %290
  %531 = inttoptr i64 %530 to ptr
  store i64 %529, ptr %531, align 8
  br label %532
532:
  %533 = load i64, ptr %17, align 8
  %534 = add i64 %34, 24
  %535 = inttoptr i64 %534 to ptr
  %536 = load i64, ptr %535, align 8
  %537 = icmp slt i64 %533, %536
  br i1 %537, label %291, label %499
538:
  %539 = load i64, ptr %17, align 8
  %540 = load i64, ptr %535, align 8
  %541 = icmp slt i64 %539, %540
  br i1 %541, label %291, label %499
542:
  %543 = load i64, ptr %23, align 8
  %544 = shl nsw i64 %500, 3
  %545 = load i64, ptr %4, align 8
  %546 = add nsw i64 %545, 4
  %547 = mul nsw i64 %544, %546
  %548 = add nsw i64 %547, %543
  br label %32
549:
  %550 = phi i64 [ 8, %326 ], [ 8, %302 ], [ %300, %291 ], [ 0, %499 ]
  ret i64 %550
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
