; made from df79e32d23d682f4ca584367f3c0a4f2a53a5e0323f4757df2a345aedd4179cf
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define internal fastcc void @_make_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %1, 88
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = sub nsw i64 %6, %2
  store i64 %2, ptr %5, align 8
  %8 = add i64 %1, 8
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %1, 24
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = shl nsw i64 %13, 2
  %15 = add i64 %1, 40
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = mul nsw i64 %17, 3
  %19 = icmp sle i64 %14, %18
  %20 = add i64 %1, 64
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp slt i64 %17, %22
  %24 = add nsw i64 %10, %7
  %25 = add i64 %1, 16
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = icmp slt i64 %24, %27
  %29 = select i1 %19, i1 true, i1 %23
  %30 = select i1 %28, i1 %29, i1 false
  br i1 %30, label %34, label %31
31:
  %32 = add i64 %1, 168
  %33 = inttoptr i64 %32 to ptr
  store i64 2, ptr %33, align 8
  br label %34
34:
  %35 = icmp eq i64 %6, %2
  br i1 %35, label %41, label %36
36:
  %37 = add i64 %1, 168
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %43, label %41
41:
  %42 = phi i64 [ 1, %184 ], [ 0, %34 ], [ 0, %36 ], [ %219, %288 ], [ %10, %270 ]
  store i64 %42, ptr %0, align 8
  ret void
43:
  br i1 %19, label %44, label %46
44:
  %45 = inttoptr i64 %1 to ptr
  br label %169
46:
  %47 = load i64, ptr %16, align 8
  %48 = icmp slt i64 %47, 1
  br i1 %48, label %52, label %49
49:
  %50 = add i64 %1, 32
  %51 = inttoptr i64 %50 to ptr
  br label %150
52:
  %53 = shl nsw i64 %47, 1
  store i64 %53, ptr %16, align 8
  %54 = inttoptr i64 %1 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %55, 8
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = add nsw i64 %58, 2
  %60 = load i64, ptr %9, align 8
  %61 = icmp slt i64 %59, %60
  br i1 %61, label %62, label %169
62:
  %63 = add i64 %1, 32
  %64 = inttoptr i64 %63 to ptr
  br label %65
65:
  %66 = phi i64 [ %60, %62 ], [ %160, %158 ]
  %67 = phi i64 [ %55, %62 ], [ %161, %158 ]
  %68 = phi i64 [ %59, %62 ], [ %167, %158 ]
  %69 = shl i64 %68, 3
  %70 = add i64 %67, %69
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = add i64 %72, 1
  %74 = icmp ugt i64 %72, 9223372036854775806
  br i1 %74, label %75, label %131
75:
  %76 = phi i64 [ 0, %65 ], [ %148, %131 ]
  %77 = load i64, ptr %64, align 8
  %78 = load i64, ptr %16, align 8
  %79 = add nsw i64 %78, -1
  %80 = and i64 %76, %79
  %81 = shl i64 %80, 3
  %82 = add i64 %81, %77
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = icmp eq i64 %84, 0
  br i1 %85, label %125, label %86
86:
  %87 = lshr i64 %76, 32
  %88 = icmp ult i64 %72, 9223372036854775807
  br label %89
89:
  %90 = phi i64 [ %84, %86 ], [ %123, %117 ]
  %91 = phi i64 [ %80, %86 ], [ %119, %117 ]
  %92 = ashr i64 %90, 32
  %93 = icmp eq i64 %92, %87
  br i1 %93, label %94, label %117
94:
  %95 = and i64 %90, 2147483647
  br i1 %88, label %96, label %112
96:
  %97 = phi i64 [ %110, %109 ], [ 0, %94 ]
  %98 = add nuw nsw i64 %97, %95
  %99 = shl i64 %98, 3
  %100 = add i64 %99, %67
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = add nsw i64 %97, %68
  %104 = shl i64 %103, 3
  %105 = add i64 %104, %67
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = icmp eq i64 %102, %107
  br i1 %108, label %109, label %112
109:
  %110 = add nuw nsw i64 %97, 1
  %111 = icmp eq i64 %97, %72
  br i1 %111, label %115, label %96
112:
  %113 = phi i64 [ 0, %94 ], [ %97, %96 ]
  %114 = icmp eq i64 %113, %73
  br i1 %114, label %115, label %117
115:
  %116 = shl nuw nsw i64 %95, 3
  br label %158
117:
  %118 = add nuw nsw i64 %91, 1
  %119 = and i64 %118, %79
  %120 = shl i64 %119, 3
  %121 = add i64 %120, %77
  %122 = inttoptr i64 %121 to ptr
  %123 = load i64, ptr %122, align 8
  %124 = icmp eq i64 %123, 0
  br i1 %124, label %125, label %89
125:
  %126 = phi ptr [ %83, %75 ], [ %122, %117 ]
  %127 = and i64 %76, 9223372032559808512
  %128 = or i64 %127, %68
  store i64 %128, ptr %126, align 8
  %129 = load i64, ptr %54, align 8
  %130 = load i64, ptr %9, align 8
  br label %158
131:
  %132 = phi i64 [ %148, %131 ], [ 0, %65 ]
  %133 = phi i64 [ %135, %131 ], [ %73, %65 ]
  %134 = phi i64 [ %136, %131 ], [ 0, %65 ]
  %135 = add nsw i64 %133, -1
  %136 = add nuw nsw i64 %134, 1
  %137 = add nsw i64 %134, %68
  %138 = shl i64 %137, 3
  %139 = add i64 %138, %67
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = xor i64 %141, %132
  %143 = zext i64 %142 to i128
  %144 = mul nuw i128 %143, 11400714819323198485
  %145 = lshr i128 %144, 64
  %146 = xor i128 %145, %144
  %147 = trunc i128 %146 to i64
  %148 = lshr i64 %147, 1
  %149 = icmp samesign ugt i64 %133, 1
  br i1 %149, label %131, label %75
150:
  %151 = phi i64 [ 0, %49 ], [ %152, %150 ]
  %152 = add nuw nsw i64 %151, 1
  %153 = shl i64 %151, 3
  %154 = load i64, ptr %51, align 8
  %155 = add i64 %154, %153
  %156 = inttoptr i64 %155 to ptr
  store i64 0, ptr %156, align 8
  %157 = icmp eq i64 %152, %47
  br i1 %157, label %52, label %150
158:
  %159 = phi i64 [ %116, %115 ], [ %69, %125 ]
  %160 = phi i64 [ %66, %115 ], [ %130, %125 ]
  %161 = phi i64 [ %67, %115 ], [ %129, %125 ]
  %162 = phi i64 [ %95, %115 ], [ %68, %125 ]
  %163 = add nsw i64 %162, 1
  %164 = add i64 %161, %159
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = add nsw i64 %163, %166
  %168 = icmp slt i64 %167, %160
  br i1 %168, label %65, label %169
169:
  %170 = phi ptr [ %45, %44 ], [ %54, %52 ], [ %54, %158 ]
  %171 = load i64, ptr %170, align 8
  %172 = shl i64 %10, 3
  %173 = add i64 %171, %172
  %174 = inttoptr i64 %173 to ptr
  store i64 %7, ptr %174, align 8
  %175 = tail call i64 @llvm.smax.i64(i64 %7, i64 0)
  %176 = icmp eq i64 %175, 0
  br i1 %176, label %181, label %177
177:
  %178 = add nsw i64 %10, 1
  %179 = add i64 %1, 80
  %180 = inttoptr i64 %179 to ptr
  br label %274
181:
  %182 = icmp eq i64 %7, 1
  %183 = load i64, ptr %170, align 8
  br i1 %182, label %184, label %190
184:
  %185 = add i64 %172, 8
  %186 = add i64 %185, %183
  %187 = inttoptr i64 %186 to ptr
  %188 = load i64, ptr %187, align 8
  %189 = icmp ult i64 %188, 4294967296
  br i1 %189, label %41, label %190
190:
  %191 = add nsw i64 %10, 1
  %192 = add i64 %183, %172
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = add i64 %194, 1
  %196 = icmp ugt i64 %194, 9223372036854775806
  br i1 %196, label %197, label %251
197:
  %198 = phi i64 [ 0, %190 ], [ %268, %251 ]
  %199 = add i64 %1, 32
  %200 = inttoptr i64 %199 to ptr
  %201 = load i64, ptr %200, align 8
  %202 = load i64, ptr %16, align 8
  %203 = add nsw i64 %202, -1
  %204 = and i64 %198, %203
  %205 = shl i64 %204, 3
  %206 = add i64 %205, %201
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = icmp eq i64 %208, 0
  br i1 %209, label %247, label %210
210:
  %211 = lshr i64 %198, 32
  %212 = icmp ult i64 %194, 9223372036854775807
  br label %213
213:
  %214 = phi i64 [ %208, %210 ], [ %245, %239 ]
  %215 = phi i64 [ %204, %210 ], [ %241, %239 ]
  %216 = ashr i64 %214, 32
  %217 = icmp eq i64 %216, %211
  br i1 %217, label %218, label %239
218:
  %219 = and i64 %214, 2147483647
  br i1 %212, label %220, label %236
220:
  %221 = phi i64 [ %234, %233 ], [ 0, %218 ]
  %222 = add nuw nsw i64 %221, %219
  %223 = shl i64 %222, 3
  %224 = add i64 %223, %183
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = add nsw i64 %221, %10
  %228 = shl i64 %227, 3
  %229 = add i64 %228, %183
  %230 = inttoptr i64 %229 to ptr
  %231 = load i64, ptr %230, align 8
  %232 = icmp eq i64 %226, %231
  br i1 %232, label %233, label %236
233:
  %234 = add nuw nsw i64 %221, 1
  %235 = icmp eq i64 %221, %194
  br i1 %235, label %288, label %220
236:
  %237 = phi i64 [ 0, %218 ], [ %221, %220 ]
  %238 = icmp eq i64 %237, %195
  br i1 %238, label %288, label %239
239:
  %240 = add nuw nsw i64 %215, 1
  %241 = and i64 %240, %203
  %242 = shl i64 %241, 3
  %243 = add i64 %242, %201
  %244 = inttoptr i64 %243 to ptr
  %245 = load i64, ptr %244, align 8
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %247, label %213
247:
  %248 = phi ptr [ %207, %197 ], [ %244, %239 ]
  %249 = and i64 %198, 9223372032559808512
  %250 = or i64 %249, %10
  store i64 %250, ptr %248, align 8
  br label %270
251:
  %252 = phi i64 [ %268, %251 ], [ 0, %190 ]
  %253 = phi i64 [ %255, %251 ], [ %195, %190 ]
  %254 = phi i64 [ %256, %251 ], [ 0, %190 ]
  %255 = add nsw i64 %253, -1
  %256 = add nuw nsw i64 %254, 1
  %257 = add nsw i64 %254, %10
  %258 = shl i64 %257, 3
  %259 = add i64 %258, %183
  %260 = inttoptr i64 %259 to ptr
  %261 = load i64, ptr %260, align 8
  %262 = xor i64 %261, %252
  %263 = zext i64 %262 to i128
  %264 = mul nuw i128 %263, 11400714819323198485
  %265 = lshr i128 %264, 64
  %266 = xor i128 %265, %264
  %267 = trunc i128 %266 to i64
  %268 = lshr i64 %267, 1
  %269 = icmp samesign ugt i64 %253, 1
  br i1 %269, label %251, label %197
270:
  %271 = add nsw i64 %191, %7
  store i64 %271, ptr %9, align 8
  %272 = load i64, ptr %12, align 8
  %273 = add nsw i64 %272, 1
  store i64 %273, ptr %12, align 8
  br label %41
274:
  %275 = phi i64 [ 0, %177 ], [ %276, %274 ]
  %276 = add nuw nsw i64 %275, 1
  %277 = add nsw i64 %178, %275
  %278 = load i64, ptr %180, align 8
  %279 = add nsw i64 %275, %2
  %280 = shl i64 %279, 3
  %281 = add i64 %278, %280
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = shl i64 %277, 3
  %285 = add i64 %284, %171
  %286 = inttoptr i64 %285 to ptr
  store i64 %283, ptr %286, align 8
  %287 = icmp eq i64 %7, %276
  br i1 %287, label %181, label %274
288:
  %289 = icmp eq i64 %219, %10
  br i1 %289, label %270, label %41
}
define internal fastcc void @_saturate_1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca ptr, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = icmp eq i64 %3, 0
  br i1 %10, label %28, label %11
11:
  %12 = add i64 %1, 104
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = shl i64 %2, 3
  %16 = add i64 %14, %15
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = icmp eq i64 %18, 0
  br i1 %19, label %20, label %30
20:
  %21 = add i64 %1, 112
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add i64 %23, %15
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = icmp eq i64 %26, 0
  br i1 %27, label %28, label %30
28:
  %29 = phi i64 [ %173, %171 ], [ %3, %4 ], [ %3, %20 ], [ 0, %30 ], [ %63, %57 ]
  store i64 %29, ptr %0, align 8
  ret void
30:
  %31 = shl i64 %3, 32
  %32 = zext i64 %31 to i128
  %33 = mul nuw i128 %32, 11400714819323198485
  %34 = lshr i128 %33, 64
  %35 = xor i128 %34, %33
  %36 = trunc i128 %35 to i64
  %37 = lshr i64 %36, 1
  %38 = add nuw nsw i64 %37, 8
  %39 = add i64 %1, 56
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add i64 %41, 9223372036854775807
  %43 = and i64 %42, %38
  %44 = add i64 %1, 48
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = shl nsw i64 %43, 4
  %48 = add nsw i64 %47, %46
  %49 = add i64 %1, 168
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = icmp eq i64 %51, 0
  br i1 %52, label %53, label %28
53:
  %54 = inttoptr i64 %48 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = icmp eq i64 %55, %31
  br i1 %56, label %57, label %64
57:
  %58 = add i64 %48, 8
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = and i64 %60, -4294967296
  %62 = icmp eq i64 %61, 34359738368
  %63 = and i64 %60, 2147483647
  br i1 %62, label %28, label %64
64:
  %65 = add i64 %1, 80
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = add i64 %1, 88
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = inttoptr i64 %1 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = shl i64 %3, 3
  %74 = add i64 %72, %73
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp slt i64 %76, 1
  %78 = add i64 %1, 96
  %79 = inttoptr i64 %78 to ptr
  br i1 %77, label %82, label %180
80:
  %81 = load i64, ptr %69, align 8
  br label %82
82:
  %83 = phi i64 [ %81, %80 ], [ %70, %64 ]
  %84 = add i64 %1, 112
  %85 = inttoptr i64 %84 to ptr
  %86 = add i64 %1, 136
  %87 = inttoptr i64 %86 to ptr
  %88 = add i64 %1, 144
  %89 = inttoptr i64 %88 to ptr
  %90 = add i64 %1, 152
  %91 = inttoptr i64 %90 to ptr
  %92 = add i64 %1, 160
  %93 = inttoptr i64 %92 to ptr
  %94 = add i64 %1, 128
  %95 = inttoptr i64 %94 to ptr
  %96 = add nsw i64 %2, 1
  br label %97
97:
  %98 = phi i64 [ %83, %82 ], [ %176, %174 ]
  %99 = icmp slt i64 %70, %98
  br i1 %99, label %100, label %171
100:
  %101 = load i64, ptr %50, align 8
  %102 = icmp eq i64 %101, 0
  br i1 %102, label %106, label %171
103:
  %104 = load i64, ptr %50, align 8
  %105 = icmp eq i64 %104, 0
  br i1 %105, label %106, label %174
106:
  %107 = phi i1 [ %178, %103 ], [ false, %100 ]
  %108 = phi i64 [ %177, %103 ], [ %70, %100 ]
  %109 = phi i64 [ %176, %103 ], [ %98, %100 ]
  %110 = shl i64 %108, 3
  %111 = add i64 %110, %67
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = and i64 %113, 2147483648
  %115 = icmp eq i64 %114, 0
  br i1 %115, label %169, label %116
116:
  %117 = and i64 %113, -2147483649
  store i64 %117, ptr %112, align 8
  %118 = load i64, ptr %69, align 8
  %119 = load i64, ptr %79, align 8
  %120 = icmp eq i64 %118, %119
  br i1 %120, label %121, label %122
121:
  store i64 2, ptr %50, align 8
  br label %131
122:
  %123 = and i64 %113, 2147483647
  %124 = icmp eq i64 %123, 0
  br i1 %124, label %131, label %125
125:
  %126 = load i64, ptr %66, align 8
  %127 = shl i64 %118, 3
  %128 = add i64 %126, %127
  %129 = inttoptr i64 %128 to ptr
  store i64 %117, ptr %129, align 8
  %130 = add nsw i64 %118, 1
  store i64 %130, ptr %69, align 8
  br label %131
131:
  store i64 0, ptr %6, align 8
  call fastcc void @_make_0(ptr %6, i64 %1, i64 %118)
  %132 = load i64, ptr %6, align 8
  %133 = load i64, ptr %50, align 8
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %135, label %166
135:
  %136 = load i64, ptr %85, align 8
  %137 = add i64 %136, %15
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @_find_answers_7(ptr %5, i64 %1, i64 %132, i64 %139)
  %140 = load i64, ptr %5, align 8
  %141 = icmp eq i64 %140, 0
  br i1 %141, label %166, label %142
142:
  %143 = phi i64 [ %163, %158 ], [ %140, %135 ]
  %144 = load i64, ptr %50, align 8
  %145 = icmp eq i64 %144, 0
  br i1 %145, label %146, label %166
146:
  %147 = load i64, ptr %87, align 8
  %148 = icmp eq i64 %147, 0
  br i1 %148, label %149, label %158
149:
  store i64 2, ptr %87, align 8
  store i64 %2, ptr %89, align 8
  store i64 %143, ptr %91, align 8
  store i64 -1, ptr %93, align 8
  %150 = load i64, ptr %95, align 8
  %151 = inttoptr i64 %150 to ptr
  %152 = tail call i64 %151()
  store i64 0, ptr %87, align 8
  %153 = load i64, ptr %93, align 8
  %154 = icmp eq i64 %153, -1
  br i1 %154, label %165, label %155
155:
  %156 = load i64, ptr %50, align 8
  %157 = icmp eq i64 %156, 0
  br i1 %157, label %158, label %166
158:
  %159 = load i64, ptr %85, align 8
  %160 = add i64 %159, %15
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @_find_answers_7(ptr %5, i64 %1, i64 %132, i64 %162)
  %163 = load i64, ptr %5, align 8
  %164 = icmp eq i64 %163, 0
  br i1 %164, label %166, label %142
165:
  store i64 1, ptr %50, align 8
  br label %166
166:
  %167 = load i64, ptr %17, align 8
  call fastcc void @_fire_4(ptr %7, i64 %1, i64 %70, i64 %96, i64 %113, i64 %167, i64 2147483648)
  %168 = load i64, ptr %69, align 8
  br label %175
169:
  %170 = add nsw i64 %108, 1
  br label %175
171:
  store i64 0, ptr %8, align 8
  call fastcc void @_make_0(ptr %8, i64 %1, i64 %70)
  %172 = load i64, ptr %8, align 8
  store i64 0, ptr %9, align 8
  call fastcc void @_remember_3(ptr %9, i64 %1, i64 8, i64 %3, i64 0, i64 %172)
  %173 = load i64, ptr %9, align 8
  br label %28
174:
  br i1 %178, label %97, label %171
175:
  %176 = phi i64 [ %168, %166 ], [ %109, %169 ]
  %177 = phi i64 [ %108, %166 ], [ %170, %169 ]
  %178 = phi i1 [ true, %166 ], [ %107, %169 ]
  %179 = icmp slt i64 %177, %176
  br i1 %179, label %103, label %174
180:
  %181 = phi i64 [ %183, %201 ], [ %3, %64 ]
  %182 = phi i64 [ %184, %201 ], [ %76, %64 ]
  %183 = add i64 %181, 1
  %184 = add nsw i64 %182, -1
  %185 = load i64, ptr %69, align 8
  %186 = load i64, ptr %79, align 8
  %187 = icmp eq i64 %185, %186
  br i1 %187, label %188, label %189
188:
  store i64 2, ptr %50, align 8
  br label %201
189:
  %190 = load i64, ptr %71, align 8
  %191 = shl i64 %183, 3
  %192 = add i64 %190, %191
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = load i64, ptr %66, align 8
  %196 = or i64 %194, 2147483648
  %197 = shl i64 %185, 3
  %198 = add i64 %195, %197
  %199 = inttoptr i64 %198 to ptr
  store i64 %196, ptr %199, align 8
  %200 = add nsw i64 %185, 1
  store i64 %200, ptr %69, align 8
  br label %201
201:
  %202 = icmp samesign ugt i64 %182, 1
  br i1 %202, label %180, label %80
}
define internal fastcc void @_unite_2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = tail call i64 @llvm.smin.i64(i64 %3, i64 %2)
  %9 = tail call i64 @llvm.smax.i64(i64 %3, i64 %2)
  %10 = icmp eq i64 %3, %2
  %11 = icmp eq i64 %8, 0
  %12 = or i1 %10, %11
  br i1 %12, label %13, label %15
13:
  %14 = phi i64 [ %111, %109 ], [ %9, %4 ], [ 0, %15 ], [ %49, %43 ]
  store i64 %14, ptr %0, align 8
  ret void
15:
  %16 = shl i64 %8, 32
  %17 = or i64 %16, %9
  %18 = zext i64 %17 to i128
  %19 = mul nuw i128 %18, 11400714819323198485
  %20 = lshr i128 %19, 64
  %21 = xor i128 %20, %19
  %22 = trunc i128 %21 to i64
  %23 = lshr i64 %22, 1
  %24 = add nuw nsw i64 %23, 1
  %25 = add i64 %1, 56
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %27, 9223372036854775807
  %29 = and i64 %28, %24
  %30 = add i64 %1, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = shl nsw i64 %29, 4
  %34 = add nsw i64 %33, %32
  %35 = add i64 %1, 168
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp eq i64 %37, 0
  br i1 %38, label %39, label %13
39:
  %40 = inttoptr i64 %34 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp eq i64 %41, %17
  br i1 %42, label %43, label %50
43:
  %44 = add i64 %34, 8
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = and i64 %46, -4294967296
  %48 = icmp eq i64 %47, 4294967296
  %49 = and i64 %46, 2147483647
  br i1 %48, label %13, label %50
50:
  %51 = add i64 %1, 88
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = add i64 %9, 1
  %55 = inttoptr i64 %1 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = shl i64 %9, 3
  %58 = add i64 %56, %57
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = add i64 %60, %54
  %62 = shl i64 %8, 3
  %63 = add i64 %56, %62
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = icmp slt i64 %65, 1
  br i1 %66, label %100, label %67
67:
  %68 = add i64 %1, 96
  %69 = inttoptr i64 %68 to ptr
  %70 = add i64 %1, 80
  %71 = inttoptr i64 %70 to ptr
  br label %112
72:
  %73 = phi i64 [ %142, %141 ], [ %114, %112 ]
  %74 = shl i64 %73, 3
  %75 = load i64, ptr %55, align 8
  %76 = add i64 %75, %74
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = ashr i64 %78, 32
  %80 = icmp slt i64 %79, %123
  br i1 %80, label %126, label %81
81:
  %82 = icmp eq i64 %79, %123
  br i1 %82, label %144, label %83
83:
  %84 = phi i64 [ %147, %144 ], [ %73, %81 ], [ %114, %112 ], [ %61, %141 ]
  %85 = phi i64 [ %146, %144 ], [ %124, %81 ], [ %124, %112 ], [ %124, %141 ]
  %86 = load i64, ptr %52, align 8
  %87 = load i64, ptr %69, align 8
  %88 = icmp eq i64 %86, %87
  br i1 %88, label %89, label %90
89:
  store i64 2, ptr %36, align 8
  br label %148
90:
  %91 = icmp eq i64 %85, 0
  br i1 %91, label %148, label %92
92:
  %93 = load i64, ptr %71, align 8
  %94 = and i64 %122, -4294967296
  %95 = or i64 %85, %94
  %96 = shl i64 %86, 3
  %97 = add i64 %93, %96
  %98 = inttoptr i64 %97 to ptr
  store i64 %95, ptr %98, align 8
  %99 = add nsw i64 %86, 1
  store i64 %99, ptr %52, align 8
  br label %148
100:
  %101 = phi i64 [ %54, %50 ], [ %84, %148 ]
  %102 = sub i64 %61, %101
  %103 = icmp slt i64 %102, 1
  br i1 %103, label %109, label %104
104:
  %105 = add i64 %1, 96
  %106 = inttoptr i64 %105 to ptr
  %107 = add i64 %1, 80
  %108 = inttoptr i64 %107 to ptr
  br label %150
109:
  store i64 0, ptr %6, align 8
  call fastcc void @_make_0(ptr %6, i64 %1, i64 %53)
  %110 = load i64, ptr %6, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @_remember_3(ptr %7, i64 %1, i64 1, i64 %8, i64 %9, i64 %110)
  %111 = load i64, ptr %7, align 8
  br label %13
112:
  %113 = phi i64 [ %8, %67 ], [ %116, %148 ]
  %114 = phi i64 [ %54, %67 ], [ %84, %148 ]
  %115 = phi i64 [ %65, %67 ], [ %117, %148 ]
  %116 = add i64 %113, 1
  %117 = add nsw i64 %115, -1
  %118 = shl i64 %116, 3
  %119 = load i64, ptr %55, align 8
  %120 = add i64 %119, %118
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = ashr i64 %122, 32
  %124 = and i64 %122, 2147483647
  %125 = icmp slt i64 %114, %61
  br i1 %125, label %72, label %83
126:
  %127 = load i64, ptr %52, align 8
  %128 = load i64, ptr %69, align 8
  %129 = icmp eq i64 %127, %128
  br i1 %129, label %130, label %131
130:
  store i64 2, ptr %36, align 8
  br label %141
131:
  %132 = and i64 %78, 2147483647
  %133 = icmp eq i64 %132, 0
  br i1 %133, label %141, label %134
134:
  %135 = load i64, ptr %71, align 8
  %136 = and i64 %78, -2147483649
  %137 = shl i64 %127, 3
  %138 = add i64 %135, %137
  %139 = inttoptr i64 %138 to ptr
  store i64 %136, ptr %139, align 8
  %140 = add nsw i64 %127, 1
  store i64 %140, ptr %52, align 8
  br label %141
141:
  %142 = add i64 %73, 1
  %143 = icmp eq i64 %142, %61
  br i1 %143, label %83, label %72
144:
  %145 = and i64 %78, 2147483647
  store i64 0, ptr %5, align 8
  call fastcc void @_unite_2(ptr %5, i64 %1, i64 %124, i64 %145)
  %146 = load i64, ptr %5, align 8
  %147 = add nsw i64 %73, 1
  br label %83
148:
  %149 = icmp sgt i64 %115, 1
  br i1 %149, label %112, label %100
150:
  %151 = phi i64 [ %102, %104 ], [ %153, %174 ]
  %152 = phi i64 [ %101, %104 ], [ %154, %174 ]
  %153 = add nsw i64 %151, -1
  %154 = add i64 %152, 1
  %155 = shl i64 %152, 3
  %156 = load i64, ptr %55, align 8
  %157 = add i64 %156, %155
  %158 = inttoptr i64 %157 to ptr
  %159 = load i64, ptr %158, align 8
  %160 = load i64, ptr %52, align 8
  %161 = load i64, ptr %106, align 8
  %162 = icmp eq i64 %160, %161
  br i1 %162, label %163, label %164
163:
  store i64 2, ptr %36, align 8
  br label %174
164:
  %165 = and i64 %159, 2147483647
  %166 = icmp eq i64 %165, 0
  br i1 %166, label %174, label %167
167:
  %168 = load i64, ptr %108, align 8
  %169 = and i64 %159, -2147483649
  %170 = shl i64 %160, 3
  %171 = add i64 %168, %170
  %172 = inttoptr i64 %171 to ptr
  store i64 %169, ptr %172, align 8
  %173 = add nsw i64 %160, 1
  store i64 %173, ptr %52, align 8
  br label %174
174:
  %175 = icmp samesign ugt i64 %151, 1
  br i1 %175, label %150, label %109
}
define internal fastcc void @_remember_3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = add i64 %1, 72
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add nsw i64 %9, 1
  store i64 %10, ptr %8, align 8
  %11 = add i64 %1, 56
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = shl nsw i64 %13, 1
  %15 = icmp slt i64 %9, %14
  br i1 %15, label %29, label %16
16:
  %17 = add i64 %1, 64
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = icmp slt i64 %14, %19
  br i1 %20, label %21, label %29
21:
  %22 = add i64 %1, 48
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp sgt i64 %13, 0
  %26 = select i1 %25, i64 %14, i64 0
  %27 = icmp sgt i64 %26, 0
  br i1 %27, label %57, label %28
28:
  store i64 %14, ptr %12, align 8
  br label %29
29:
  %30 = and i64 %10, 65535
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %32, label %69
32:
  %33 = add i64 %1, 168
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %37, label %69
37:
  %38 = add i64 %1, 136
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %42, label %69
42:
  store i64 1, ptr %39, align 8
  %43 = add i64 %1, 144
  %44 = inttoptr i64 %43 to ptr
  store i64 0, ptr %44, align 8
  %45 = add i64 %1, 152
  %46 = inttoptr i64 %45 to ptr
  store i64 0, ptr %46, align 8
  %47 = add i64 %1, 160
  %48 = inttoptr i64 %47 to ptr
  store i64 -1, ptr %48, align 8
  %49 = add i64 %1, 128
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = inttoptr i64 %51 to ptr
  %53 = tail call i64 %52()
  store i64 0, ptr %39, align 8
  %54 = load i64, ptr %48, align 8
  %55 = icmp eq i64 %54, -1
  br i1 %55, label %56, label %69
56:
  store i64 1, ptr %34, align 8
  br label %69
57:
  %58 = phi i64 [ %59, %57 ], [ 0, %21 ]
  %59 = add nuw nsw i64 %58, 1
  %60 = add nsw i64 %58, %14
  %61 = shl i64 %58, 3
  %62 = add i64 %61, %24
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = shl i64 %60, 3
  %66 = add i64 %65, %24
  %67 = inttoptr i64 %66 to ptr
  store i64 %64, ptr %67, align 8
  %68 = icmp eq i64 %59, %26
  br i1 %68, label %28, label %57
69:
  %70 = add i64 %1, 48
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = shl i64 %3, 32
  %74 = or i64 %73, %4
  %75 = zext i64 %74 to i128
  %76 = mul nuw i128 %75, 11400714819323198485
  %77 = lshr i128 %76, 64
  %78 = xor i128 %77, %76
  %79 = trunc i128 %78 to i64
  %80 = lshr i64 %79, 1
  %81 = add nuw nsw i64 %80, %2
  %82 = load i64, ptr %12, align 8
  %83 = add i64 %82, 9223372036854775807
  %84 = and i64 %83, %81
  %85 = shl nsw i64 %84, 4
  %86 = add nsw i64 %85, %72
  %87 = inttoptr i64 %86 to ptr
  store i64 %74, ptr %87, align 8
  %88 = shl nuw nsw i64 %2, 32
  %89 = or i64 %5, %88
  %90 = add i64 %86, 8
  %91 = inttoptr i64 %90 to ptr
  store i64 %89, ptr %91, align 8
  store i64 %5, ptr %0, align 8
  ret void
}
define internal fastcc void @_fire_4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = alloca ptr, align 8
  %9 = alloca ptr, align 8
  %10 = alloca i64, align 8
  %11 = alloca ptr, align 8
  %12 = ashr i64 %4, 32
  %13 = and i64 %4, 2147483647
  %14 = add nsw i64 %5, 1
  %15 = inttoptr i64 %1 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = shl i64 %5, 3
  %18 = add i64 %16, %17
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add nsw i64 %20, %14
  %22 = icmp sgt i64 %20, 0
  br i1 %22, label %62, label %76
23:
  %24 = load i64, ptr %15, align 8
  %25 = add i64 %24, %17
  %26 = inttoptr i64 %25 to ptr
  br label %27
27:
  %28 = phi ptr [ %26, %23 ], [ %94, %125 ]
  %29 = phi i64 [ %24, %23 ], [ %92, %125 ]
  %30 = load i64, ptr %28, align 8
  %31 = add nsw i64 %30, %14
  %32 = icmp sgt i64 %30, 0
  br i1 %32, label %33, label %158
33:
  %34 = phi i64 [ %44, %33 ], [ %14, %27 ]
  %35 = phi i64 [ %45, %33 ], [ %31, %27 ]
  %36 = add nsw i64 %34, %35
  %37 = ashr i64 %36, 1
  %38 = shl i64 %37, 3
  %39 = add i64 %38, %29
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp slt i64 %41, 4611686018427387904
  %43 = add nsw i64 %37, 1
  %44 = select i1 %42, i64 %43, i64 %34
  %45 = select i1 %42, i64 %35, i64 %37
  %46 = icmp slt i64 %44, %45
  br i1 %46, label %33, label %158
47:
  %48 = and i64 %174, 2147483647
  %49 = icmp samesign ult i64 %48, 2
  br i1 %49, label %177, label %180
50:
  store ptr null, ptr %0, align 8
  ret void
51:
  %52 = icmp samesign ugt i64 %166, 1
  br i1 %52, label %165, label %50
53:
  %54 = shl i64 %77, 3
  %55 = add i64 %54, %16
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = freeze i64 %57
  %59 = and i64 %58, -4294967296
  %60 = icmp eq i64 %59, 4294967296
  %61 = and i64 %58, 2147483647
  br i1 %60, label %79, label %83
62:
  %63 = phi i64 [ %73, %62 ], [ %21, %7 ]
  %64 = phi i64 [ %74, %62 ], [ %14, %7 ]
  %65 = add nsw i64 %63, %64
  %66 = ashr i64 %65, 1
  %67 = shl i64 %66, 3
  %68 = add i64 %67, %16
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = icmp slt i64 %70, 4294967296
  %72 = add nsw i64 %66, 1
  %73 = select i1 %71, i64 %63, i64 %66
  %74 = select i1 %71, i64 %72, i64 %64
  %75 = icmp slt i64 %74, %73
  br i1 %75, label %62, label %76
76:
  %77 = phi i64 [ %14, %7 ], [ %74, %62 ]
  %78 = icmp slt i64 %77, %21
  br i1 %78, label %53, label %83
79:
  %80 = icmp samesign ult i64 %61, 2
  br i1 %80, label %81, label %84
81:
  %82 = icmp eq i64 %61, 0
  br i1 %82, label %83, label %90
83:
  br label %90
84:
  %85 = add i64 %1, 120
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = inttoptr i64 %87 to ptr
  %89 = tail call i64 %88(i64 %1, i64 %3, i64 %13, i64 %61)
  br label %90
90:
  %91 = phi i64 [ %89, %84 ], [ 0, %83 ], [ %13, %81 ]
  call fastcc void @_merge_5(ptr %8, i64 %1, i64 %2, i64 %12, i64 %91, i64 %6)
  %92 = load i64, ptr %15, align 8
  %93 = add i64 %92, %17
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = add nsw i64 %95, %14
  %97 = icmp sgt i64 %95, 0
  br i1 %97, label %107, label %122
98:
  %99 = shl i64 %123, 3
  %100 = add i64 %99, %92
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = ashr i64 %102, 32
  %104 = icmp eq i64 %103, %12
  %105 = and i64 %102, 2147483647
  %106 = select i1 %104, i64 %105, i64 0
  br label %125
107:
  %108 = phi i64 [ %119, %107 ], [ %14, %90 ]
  %109 = phi i64 [ %120, %107 ], [ %96, %90 ]
  %110 = add nsw i64 %108, %109
  %111 = ashr i64 %110, 1
  %112 = shl i64 %111, 3
  %113 = add i64 %112, %92
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = ashr i64 %115, 32
  %117 = icmp slt i64 %116, %12
  %118 = add nsw i64 %111, 1
  %119 = select i1 %117, i64 %118, i64 %108
  %120 = select i1 %117, i64 %109, i64 %111
  %121 = icmp slt i64 %119, %120
  br i1 %121, label %107, label %122
122:
  %123 = phi i64 [ %14, %90 ], [ %119, %107 ]
  %124 = icmp slt i64 %123, %96
  br i1 %124, label %98, label %125
125:
  %126 = phi i64 [ %106, %98 ], [ 0, %122 ]
  %127 = shl nuw nsw i64 %126, 3
  %128 = add i64 %127, %92
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = icmp slt i64 %130, 1
  br i1 %131, label %27, label %132
132:
  %133 = add i64 %1, 120
  %134 = inttoptr i64 %133 to ptr
  br label %135
135:
  %136 = phi i64 [ %126, %132 ], [ %138, %155 ]
  %137 = phi i64 [ %130, %132 ], [ %139, %155 ]
  %138 = add nuw i64 %136, 1
  %139 = add nsw i64 %137, -1
  %140 = shl i64 %138, 3
  %141 = load i64, ptr %15, align 8
  %142 = add i64 %141, %140
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = ashr i64 %144, 32
  %146 = and i64 %144, 2147483647
  %147 = icmp samesign ult i64 %146, 2
  br i1 %147, label %148, label %151
148:
  %149 = icmp eq i64 %146, 0
  %150 = select i1 %149, i64 0, i64 %13
  br label %155
151:
  %152 = load i64, ptr %134, align 8
  %153 = inttoptr i64 %152 to ptr
  %154 = tail call i64 %153(i64 %1, i64 %3, i64 %13, i64 %146)
  br label %155
155:
  %156 = phi i64 [ %150, %148 ], [ %154, %151 ]
  call fastcc void @_merge_5(ptr %9, i64 %1, i64 %2, i64 %145, i64 %156, i64 %6)
  %157 = icmp samesign ugt i64 %137, 1
  br i1 %157, label %135, label %23
158:
  %159 = phi i64 [ %14, %27 ], [ %44, %33 ]
  %160 = sub i64 %31, %159
  %161 = icmp slt i64 %160, 1
  br i1 %161, label %50, label %162
162:
  %163 = add i64 %1, 120
  %164 = inttoptr i64 %163 to ptr
  br label %165
165:
  %166 = phi i64 [ %160, %162 ], [ %168, %51 ]
  %167 = phi i64 [ %159, %162 ], [ %169, %51 ]
  %168 = add nsw i64 %166, -1
  %169 = add i64 %167, 1
  %170 = shl i64 %167, 3
  %171 = load i64, ptr %15, align 8
  %172 = add i64 %171, %170
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  call fastcc void @_apply_6(ptr %10, i64 %1, i64 %174, i64 %12)
  %175 = load i64, ptr %10, align 8
  %176 = icmp eq i64 %175, 0
  br i1 %176, label %51, label %47
177:
  %178 = icmp eq i64 %48, 0
  %179 = select i1 %178, i64 0, i64 %13
  br label %184
180:
  %181 = load i64, ptr %164, align 8
  %182 = inttoptr i64 %181 to ptr
  %183 = tail call i64 %182(i64 %1, i64 %3, i64 %13, i64 %48)
  br label %184
184:
  %185 = phi i64 [ %179, %177 ], [ %183, %180 ]
  call fastcc void @_merge_5(ptr %11, i64 %1, i64 %2, i64 %175, i64 %185, i64 %6)
  br label %51
}
define internal fastcc void @_merge_5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca i64, align 8
  %8 = icmp eq i64 %4, 0
  br i1 %8, label %9, label %10
9:
  store ptr null, ptr %0, align 8
  ret void
10:
  %11 = add i64 %1, 80
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %1, 88
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp slt i64 %2, %16
  br i1 %17, label %18, label %63
18:
  %19 = phi i64 [ %31, %18 ], [ %2, %10 ]
  %20 = phi i64 [ %30, %18 ], [ %16, %10 ]
  %21 = add nsw i64 %19, %20
  %22 = ashr i64 %21, 1
  %23 = shl i64 %22, 3
  %24 = add i64 %23, %13
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = ashr i64 %26, 32
  %28 = icmp slt i64 %27, %3
  %29 = add nsw i64 %22, 1
  %30 = select i1 %28, i64 %20, i64 %22
  %31 = select i1 %28, i64 %29, i64 %19
  %32 = icmp slt i64 %31, %30
  br i1 %32, label %18, label %63
33:
  %34 = shl i64 %64, 3
  %35 = add i64 %34, %13
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = ashr i64 %37, 32
  %39 = icmp eq i64 %38, %3
  br i1 %39, label %66, label %40
40:
  %41 = add i64 %1, 96
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = icmp eq i64 %16, %43
  br i1 %44, label %45, label %48
45:
  %46 = add i64 %1, 168
  %47 = inttoptr i64 %46 to ptr
  store i64 2, ptr %47, align 8
  br label %72
48:
  %49 = shl i64 %3, 32
  %50 = or i64 %49, %4
  %51 = shl i64 %16, 3
  %52 = add i64 %51, %13
  %53 = inttoptr i64 %52 to ptr
  store i64 %50, ptr %53, align 8
  %54 = add nsw i64 %16, 1
  store i64 %54, ptr %15, align 8
  br label %72
55:
  %56 = phi i64 [ %68, %66 ], [ %4, %72 ], [ %4, %78 ]
  %57 = shl i64 %3, 32
  %58 = or disjoint i64 %5, %57
  %59 = or i64 %56, %58
  %60 = shl i64 %64, 3
  %61 = add i64 %60, %13
  %62 = inttoptr i64 %61 to ptr
  store i64 %59, ptr %62, align 8
  br label %9
63:
  %64 = phi i64 [ %2, %10 ], [ %31, %18 ]
  %65 = icmp slt i64 %64, %16
  br i1 %65, label %33, label %40
66:
  %67 = and i64 %37, 2147483647
  store i64 0, ptr %7, align 8
  call fastcc void @_unite_2(ptr %7, i64 %1, i64 %4, i64 %67)
  %68 = load i64, ptr %7, align 8
  %69 = load i64, ptr %36, align 8
  %70 = and i64 %69, 2147483647
  %71 = icmp eq i64 %68, %70
  br i1 %71, label %9, label %55
72:
  %73 = sub i64 %64, %16
  %74 = icmp slt i64 %73, 0
  br i1 %74, label %75, label %55
75:
  %76 = sub nsw i64 0, %73
  %77 = add i64 %13, -8
  br label %78
78:
  %79 = phi i64 [ %76, %75 ], [ %81, %78 ]
  %80 = phi i64 [ %16, %75 ], [ %82, %78 ]
  %81 = add nsw i64 %79, -1
  %82 = add i64 %80, -1
  %83 = shl i64 %80, 3
  %84 = add i64 %77, %83
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  %87 = add i64 %83, %13
  %88 = inttoptr i64 %87 to ptr
  store i64 %86, ptr %88, align 8
  %89 = icmp sgt i64 %79, 1
  br i1 %89, label %78, label %55
}
define internal fastcc void @_apply_6(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = ashr i64 %2, 32
  %7 = and i64 %2, -4294967296
  %8 = or i64 %7, %3
  %9 = zext i64 %8 to i128
  %10 = mul nuw i128 %9, 11400714819323198485
  %11 = lshr i128 %10, 64
  %12 = xor i128 %11, %10
  %13 = trunc i128 %12 to i64
  %14 = lshr i64 %13, 1
  %15 = add nuw nsw i64 %14, 9
  %16 = add i64 %1, 56
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %18, 9223372036854775807
  %20 = and i64 %19, %15
  %21 = add i64 %1, 48
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = shl nsw i64 %20, 4
  %25 = add nsw i64 %24, %23
  %26 = add i64 %1, 168
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %56, label %30
30:
  %31 = phi i64 [ %69, %67 ], [ %66, %60 ], [ 0, %4 ]
  store i64 %31, ptr %0, align 8
  ret void
32:
  %33 = add i64 %1, 136
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %37, label %67
37:
  store i64 3, ptr %34, align 8
  %38 = add i64 %1, 144
  %39 = inttoptr i64 %38 to ptr
  store i64 %6, ptr %39, align 8
  %40 = add i64 %1, 152
  %41 = inttoptr i64 %40 to ptr
  store i64 %3, ptr %41, align 8
  %42 = add i64 %1, 160
  %43 = inttoptr i64 %42 to ptr
  store i64 -1, ptr %43, align 8
  %44 = add i64 %1, 128
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = inttoptr i64 %46 to ptr
  %48 = tail call i64 %47()
  store i64 0, ptr %34, align 8
  %49 = load i64, ptr %43, align 8
  %50 = icmp eq i64 %49, -1
  br i1 %50, label %51, label %53
51:
  store i64 1, ptr %27, align 8
  %52 = load i64, ptr %43, align 8
  br label %53
53:
  %54 = phi i64 [ %52, %51 ], [ %49, %37 ]
  %55 = tail call i64 @llvm.smax.i64(i64 %54, i64 0)
  br label %67
56:
  %57 = inttoptr i64 %25 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = icmp eq i64 %58, %8
  br i1 %59, label %60, label %32
60:
  %61 = add i64 %25, 8
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = and i64 %63, -4294967296
  %65 = icmp eq i64 %64, 38654705664
  %66 = and i64 %63, 2147483647
  br i1 %65, label %30, label %32
67:
  %68 = phi i64 [ %55, %53 ], [ 0, %32 ]
  store i64 0, ptr %5, align 8
  call fastcc void @_remember_3(ptr %5, i64 %1, i64 9, i64 %6, i64 %3, i64 %68)
  %69 = load i64, ptr %5, align 8
  br label %30
}
define internal fastcc void @_find_answers_7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  store i64 0, ptr %5, align 8
  %6 = alloca ptr, align 8
  %7 = alloca i64, align 8
  store i64 0, ptr %7, align 8
  %8 = alloca ptr, align 8
  %9 = alloca i64, align 8
  store i64 0, ptr %9, align 8
  %10 = alloca i64, align 8
  store i64 0, ptr %10, align 8
  %11 = alloca ptr, align 8
  %12 = alloca i64, align 8
  %13 = alloca i64, align 8
  %14 = alloca i64, align 8
  store i64 0, ptr %14, align 8
  %15 = alloca ptr, align 8
  %16 = alloca i64, align 8
  %17 = alloca i64, align 8
  %18 = icmp ult i64 %3, 2
  br i1 %18, label %19, label %21
19:
  %20 = phi i64 [ %142, %140 ], [ %3, %4 ], [ 0, %21 ], [ %55, %49 ]
  store i64 %20, ptr %0, align 8
  ret void
21:
  %22 = shl i64 %2, 32
  %23 = or i64 %22, %3
  %24 = zext i64 %23 to i128
  %25 = mul nuw i128 %24, 11400714819323198485
  %26 = lshr i128 %25, 64
  %27 = xor i128 %26, %25
  %28 = trunc i128 %27 to i64
  %29 = lshr i64 %28, 1
  %30 = add nuw nsw i64 %29, 5
  %31 = add i64 %1, 56
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = add i64 %33, 9223372036854775807
  %35 = and i64 %34, %30
  %36 = add i64 %1, 48
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = shl nsw i64 %35, 4
  %40 = add nsw i64 %39, %38
  %41 = add i64 %1, 168
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = icmp eq i64 %43, 0
  br i1 %44, label %45, label %19
45:
  %46 = inttoptr i64 %40 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = icmp eq i64 %47, %23
  br i1 %48, label %49, label %56
49:
  %50 = add i64 %40, 8
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = and i64 %52, -4294967296
  %54 = icmp eq i64 %53, 21474836480
  %55 = and i64 %52, 2147483647
  br i1 %54, label %19, label %56
56:
  %57 = add i64 %1, 88
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = add nsw i64 %3, 1
  %61 = inttoptr i64 %1 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = shl i64 %60, 3
  %64 = add i64 %62, %63
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = icmp ult i64 %66, 4294967296
  br i1 %67, label %68, label %82
68:
  %69 = add i64 %1, 96
  %70 = inttoptr i64 %69 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = icmp eq i64 %59, %71
  br i1 %72, label %73, label %74
73:
  store i64 2, ptr %42, align 8
  br label %82
74:
  %75 = add i64 %1, 80
  %76 = inttoptr i64 %75 to ptr
  %77 = load i64, ptr %76, align 8
  %78 = shl i64 %59, 3
  %79 = add i64 %77, %78
  %80 = inttoptr i64 %79 to ptr
  store i64 1, ptr %80, align 8
  %81 = add nsw i64 %59, 1
  store i64 %81, ptr %58, align 8
  br label %82
82:
  %83 = load i64, ptr %61, align 8
  %84 = shl i64 %3, 3
  %85 = add i64 %83, %84
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = add nsw i64 %87, %60
  %89 = icmp sgt i64 %87, 0
  br i1 %89, label %99, label %113
90:
  %91 = shl i64 %114, 3
  %92 = add i64 %91, %83
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = and i64 %94, -4294967296
  %96 = icmp eq i64 %95, 4294967296
  %97 = and i64 %94, 2147483647
  %98 = select i1 %96, i64 %97, i64 0
  br label %145
99:
  %100 = phi i64 [ %110, %99 ], [ %88, %82 ]
  %101 = phi i64 [ %111, %99 ], [ %60, %82 ]
  %102 = add nsw i64 %100, %101
  %103 = ashr i64 %102, 1
  %104 = shl i64 %103, 3
  %105 = add i64 %104, %83
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = icmp slt i64 %107, 4294967296
  %109 = add nsw i64 %103, 1
  %110 = select i1 %108, i64 %100, i64 %103
  %111 = select i1 %108, i64 %109, i64 %101
  %112 = icmp slt i64 %111, %110
  br i1 %112, label %99, label %113
113:
  %114 = phi i64 [ %60, %82 ], [ %111, %99 ]
  %115 = icmp slt i64 %114, %88
  br i1 %115, label %90, label %145
116:
  %117 = icmp sgt i64 %200, 1
  br i1 %117, label %199, label %122
118:
  %119 = ashr i64 %263, 32
  %120 = and i64 %263, 2147483647
  store i64 0, ptr %10, align 8
  call fastcc void @_find_answers_7(ptr %10, i64 %1, i64 %210, i64 %120)
  %121 = load i64, ptr %10, align 8
  call fastcc void @_merge_5(ptr %11, i64 %1, i64 %59, i64 %119, i64 %121, i64 0)
  br label %143
122:
  %123 = icmp eq i64 %174, 0
  br i1 %123, label %140, label %124
124:
  %125 = load i64, ptr %58, align 8
  %126 = load i64, ptr %61, align 8
  %127 = add i64 %126, %192
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp slt i64 %129, 1
  br i1 %130, label %138, label %131
131:
  %132 = add nuw nsw i64 %174, 1
  %133 = shl nuw nsw i64 %174, 3
  %134 = add i64 %1, 96
  %135 = inttoptr i64 %134 to ptr
  %136 = add i64 %1, 80
  %137 = inttoptr i64 %136 to ptr
  br label %266
138:
  store i64 0, ptr %14, align 8
  call fastcc void @_make_0(ptr %14, i64 %1, i64 %125)
  %139 = load i64, ptr %14, align 8
  call fastcc void @_merge_5(ptr %15, i64 %1, i64 %59, i64 2, i64 %139, i64 0)
  br label %140
140:
  store i64 0, ptr %16, align 8
  call fastcc void @_make_0(ptr %16, i64 %1, i64 %59)
  %141 = load i64, ptr %16, align 8
  store i64 0, ptr %17, align 8
  call fastcc void @_remember_3(ptr %17, i64 %1, i64 5, i64 %2, i64 %3, i64 %141)
  %142 = load i64, ptr %17, align 8
  br label %19
143:
  %144 = icmp samesign ugt i64 %255, 1
  br i1 %144, label %254, label %116
145:
  %146 = phi i64 [ %98, %90 ], [ 0, %113 ]
  br i1 %89, label %156, label %170
147:
  %148 = shl i64 %171, 3
  %149 = add i64 %148, %83
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = and i64 %151, -4294967296
  %153 = icmp eq i64 %152, 8589934592
  %154 = and i64 %151, 2147483647
  %155 = select i1 %153, i64 %154, i64 0
  br label %173
156:
  %157 = phi i64 [ %168, %156 ], [ %60, %145 ]
  %158 = phi i64 [ %167, %156 ], [ %88, %145 ]
  %159 = add nsw i64 %157, %158
  %160 = ashr i64 %159, 1
  %161 = shl i64 %160, 3
  %162 = add i64 %161, %83
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = icmp slt i64 %164, 8589934592
  %166 = add nsw i64 %160, 1
  %167 = select i1 %165, i64 %158, i64 %160
  %168 = select i1 %165, i64 %166, i64 %157
  %169 = icmp slt i64 %168, %167
  br i1 %169, label %156, label %170
170:
  %171 = phi i64 [ %60, %145 ], [ %168, %156 ]
  %172 = icmp slt i64 %171, %88
  br i1 %172, label %147, label %173
173:
  %174 = phi i64 [ %155, %147 ], [ 0, %170 ]
  br i1 %89, label %175, label %189
175:
  %176 = phi i64 [ %186, %175 ], [ %60, %173 ]
  %177 = phi i64 [ %187, %175 ], [ %88, %173 ]
  %178 = add nsw i64 %176, %177
  %179 = ashr i64 %178, 1
  %180 = shl i64 %179, 3
  %181 = add i64 %180, %83
  %182 = inttoptr i64 %181 to ptr
  %183 = load i64, ptr %182, align 8
  %184 = icmp slt i64 %183, 4611686018427387904
  %185 = add nsw i64 %179, 1
  %186 = select i1 %184, i64 %185, i64 %176
  %187 = select i1 %184, i64 %177, i64 %179
  %188 = icmp slt i64 %186, %187
  br i1 %188, label %175, label %189
189:
  %190 = phi i64 [ %60, %173 ], [ %186, %175 ]
  %191 = add nsw i64 %2, 1
  %192 = shl i64 %2, 3
  %193 = add i64 %83, %192
  %194 = inttoptr i64 %193 to ptr
  %195 = load i64, ptr %194, align 8
  %196 = icmp slt i64 %195, 1
  br i1 %196, label %122, label %197
197:
  %198 = sub i64 %60, %190
  br label %199
199:
  %200 = phi i64 [ %195, %197 ], [ %202, %116 ]
  %201 = phi i64 [ %191, %197 ], [ %203, %116 ]
  %202 = add nsw i64 %200, -1
  %203 = add i64 %201, 1
  %204 = shl i64 %201, 3
  %205 = load i64, ptr %61, align 8
  %206 = add i64 %205, %204
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = ashr i64 %208, 32
  %210 = and i64 %208, 2147483647
  store i64 0, ptr %5, align 8
  call fastcc void @_find_answers_7(ptr %5, i64 %1, i64 %210, i64 %146)
  %211 = load i64, ptr %5, align 8
  call fastcc void @_merge_5(ptr %6, i64 %1, i64 %59, i64 1, i64 %211, i64 0)
  %212 = load i64, ptr %61, align 8
  %213 = add i64 %212, %84
  %214 = inttoptr i64 %213 to ptr
  %215 = load i64, ptr %214, align 8
  %216 = add nsw i64 %215, %60
  %217 = icmp sgt i64 %215, 0
  br i1 %217, label %227, label %242
218:
  %219 = shl i64 %243, 3
  %220 = add i64 %219, %212
  %221 = inttoptr i64 %220 to ptr
  %222 = load i64, ptr %221, align 8
  %223 = ashr i64 %222, 32
  %224 = icmp eq i64 %223, %209
  %225 = and i64 %222, 2147483647
  %226 = select i1 %224, i64 %225, i64 0
  br label %245
227:
  %228 = phi i64 [ %239, %227 ], [ %60, %199 ]
  %229 = phi i64 [ %240, %227 ], [ %216, %199 ]
  %230 = add nsw i64 %228, %229
  %231 = ashr i64 %230, 1
  %232 = shl i64 %231, 3
  %233 = add i64 %232, %212
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = ashr i64 %235, 32
  %237 = icmp slt i64 %236, %209
  %238 = add nsw i64 %231, 1
  %239 = select i1 %237, i64 %238, i64 %228
  %240 = select i1 %237, i64 %229, i64 %231
  %241 = icmp slt i64 %239, %240
  br i1 %241, label %227, label %242
242:
  %243 = phi i64 [ %60, %199 ], [ %239, %227 ]
  %244 = icmp slt i64 %243, %216
  br i1 %244, label %218, label %245
245:
  %246 = phi i64 [ %226, %218 ], [ 0, %242 ]
  store i64 0, ptr %7, align 8
  call fastcc void @_find_answers_7(ptr %7, i64 %1, i64 %210, i64 %246)
  %247 = load i64, ptr %7, align 8
  call fastcc void @_merge_5(ptr %8, i64 %1, i64 %59, i64 %209, i64 %247, i64 0)
  %248 = load i64, ptr %61, align 8
  %249 = add i64 %248, %84
  %250 = inttoptr i64 %249 to ptr
  %251 = load i64, ptr %250, align 8
  %252 = add i64 %198, %251
  %253 = icmp slt i64 %252, 1
  br i1 %253, label %116, label %254
254:
  %255 = phi i64 [ %257, %143 ], [ %252, %245 ]
  %256 = phi i64 [ %258, %143 ], [ %190, %245 ]
  %257 = add nsw i64 %255, -1
  %258 = add i64 %256, 1
  %259 = shl i64 %256, 3
  %260 = load i64, ptr %61, align 8
  %261 = add i64 %260, %259
  %262 = inttoptr i64 %261 to ptr
  %263 = load i64, ptr %262, align 8
  call fastcc void @_apply_6(ptr %9, i64 %1, i64 %263, i64 %209)
  %264 = load i64, ptr %9, align 8
  %265 = icmp eq i64 %264, 0
  br i1 %265, label %143, label %118
266:
  %267 = phi i64 [ %129, %131 ], [ %269, %356 ]
  %268 = phi i64 [ %191, %131 ], [ %270, %356 ]
  %269 = add nsw i64 %267, -1
  %270 = add i64 %268, 1
  %271 = shl i64 %268, 3
  %272 = load i64, ptr %61, align 8
  %273 = add i64 %272, %271
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = ashr i64 %275, 32
  %277 = and i64 %275, 2147483647
  %278 = add i64 %272, %133
  %279 = inttoptr i64 %278 to ptr
  %280 = load i64, ptr %279, align 8
  %281 = add nsw i64 %280, %132
  %282 = icmp sgt i64 %280, 0
  br i1 %282, label %292, label %306
283:
  %284 = shl i64 %307, 3
  %285 = add i64 %284, %272
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = and i64 %287, -4294967296
  %289 = icmp eq i64 %288, 4294967296
  %290 = and i64 %287, 2147483647
  %291 = select i1 %289, i64 %290, i64 0
  br label %309
292:
  %293 = phi i64 [ %303, %292 ], [ %132, %266 ]
  %294 = phi i64 [ %304, %292 ], [ %281, %266 ]
  %295 = add nuw nsw i64 %293, %294
  %296 = lshr i64 %295, 1
  %297 = shl i64 %296, 3
  %298 = add i64 %297, %272
  %299 = inttoptr i64 %298 to ptr
  %300 = load i64, ptr %299, align 8
  %301 = icmp slt i64 %300, 4294967296
  %302 = add nuw nsw i64 %296, 1
  %303 = select i1 %301, i64 %302, i64 %293
  %304 = select i1 %301, i64 %294, i64 %296
  %305 = icmp slt i64 %303, %304
  br i1 %305, label %292, label %306
306:
  %307 = phi i64 [ %132, %266 ], [ %303, %292 ]
  %308 = icmp slt i64 %307, %281
  br i1 %308, label %283, label %309
309:
  %310 = phi i64 [ %291, %283 ], [ 0, %306 ]
  br i1 %282, label %320, label %335
311:
  %312 = shl i64 %336, 3
  %313 = add i64 %312, %272
  %314 = inttoptr i64 %313 to ptr
  %315 = load i64, ptr %314, align 8
  %316 = ashr i64 %315, 32
  %317 = icmp eq i64 %316, %276
  %318 = and i64 %315, 2147483647
  %319 = select i1 %317, i64 %318, i64 0
  br label %338
320:
  %321 = phi i64 [ %332, %320 ], [ %132, %309 ]
  %322 = phi i64 [ %333, %320 ], [ %281, %309 ]
  %323 = add nuw nsw i64 %321, %322
  %324 = lshr i64 %323, 1
  %325 = shl i64 %324, 3
  %326 = add i64 %325, %272
  %327 = inttoptr i64 %326 to ptr
  %328 = load i64, ptr %327, align 8
  %329 = ashr i64 %328, 32
  %330 = icmp slt i64 %329, %276
  %331 = add nuw nsw i64 %324, 1
  %332 = select i1 %330, i64 %331, i64 %321
  %333 = select i1 %330, i64 %322, i64 %324
  %334 = icmp slt i64 %332, %333
  br i1 %334, label %320, label %335
335:
  %336 = phi i64 [ %132, %309 ], [ %332, %320 ]
  %337 = icmp slt i64 %336, %281
  br i1 %337, label %311, label %338
338:
  %339 = phi i64 [ %319, %311 ], [ 0, %335 ]
  store i64 0, ptr %12, align 8
  call fastcc void @_subtract_8(ptr %12, i64 %1, i64 %310, i64 %339)
  %340 = load i64, ptr %12, align 8
  store i64 0, ptr %13, align 8
  call fastcc void @_find_answers_7(ptr %13, i64 %1, i64 %277, i64 %340)
  %341 = load i64, ptr %13, align 8
  %342 = load i64, ptr %58, align 8
  %343 = load i64, ptr %135, align 8
  %344 = icmp eq i64 %342, %343
  br i1 %344, label %345, label %346
345:
  store i64 2, ptr %42, align 8
  br label %356
346:
  %347 = icmp eq i64 %341, 0
  br i1 %347, label %356, label %348
348:
  %349 = load i64, ptr %137, align 8
  %350 = and i64 %275, -4294967296
  %351 = or i64 %341, %350
  %352 = shl i64 %342, 3
  %353 = add i64 %349, %352
  %354 = inttoptr i64 %353 to ptr
  store i64 %351, ptr %354, align 8
  %355 = add nsw i64 %342, 1
  store i64 %355, ptr %58, align 8
  br label %356
356:
  %357 = icmp samesign ugt i64 %267, 1
  br i1 %357, label %266, label %138
}
define internal fastcc void @_subtract_8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = icmp eq i64 %2, %3
  %9 = icmp eq i64 %2, 0
  %10 = or i1 %9, %8
  br i1 %10, label %11, label %13
11:
  %12 = phi i64 [ %70, %68 ], [ %2, %13 ], [ 0, %4 ], [ 0, %15 ], [ %49, %43 ]
  store i64 %12, ptr %0, align 8
  ret void
13:
  %14 = icmp eq i64 %3, 0
  br i1 %14, label %11, label %15
15:
  %16 = shl i64 %2, 32
  %17 = or i64 %16, %3
  %18 = zext i64 %17 to i128
  %19 = mul nuw i128 %18, 11400714819323198485
  %20 = lshr i128 %19, 64
  %21 = xor i128 %20, %19
  %22 = trunc i128 %21 to i64
  %23 = lshr i64 %22, 1
  %24 = add nuw nsw i64 %23, 2
  %25 = add i64 %1, 56
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %27, 9223372036854775807
  %29 = and i64 %28, %24
  %30 = add i64 %1, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = shl nsw i64 %29, 4
  %34 = add nsw i64 %33, %32
  %35 = add i64 %1, 168
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp eq i64 %37, 0
  br i1 %38, label %39, label %11
39:
  %40 = inttoptr i64 %34 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp eq i64 %41, %17
  br i1 %42, label %43, label %50
43:
  %44 = add i64 %34, 8
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = and i64 %46, -4294967296
  %48 = icmp eq i64 %47, 8589934592
  %49 = and i64 %46, 2147483647
  br i1 %48, label %11, label %50
50:
  %51 = add i64 %1, 88
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = inttoptr i64 %1 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = shl i64 %2, 3
  %57 = add i64 %55, %56
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp slt i64 %59, 1
  br i1 %60, label %68, label %61
61:
  %62 = add nsw i64 %3, 1
  %63 = shl i64 %3, 3
  %64 = add i64 %1, 96
  %65 = inttoptr i64 %64 to ptr
  %66 = add i64 %1, 80
  %67 = inttoptr i64 %66 to ptr
  br label %71
68:
  store i64 0, ptr %6, align 8
  call fastcc void @_make_0(ptr %6, i64 %1, i64 %53)
  %69 = load i64, ptr %6, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @_remember_3(ptr %7, i64 %1, i64 2, i64 %2, i64 %3, i64 %69)
  %70 = load i64, ptr %7, align 8
  br label %11
71:
  %72 = phi i64 [ %2, %61 ], [ %74, %132 ]
  %73 = phi i64 [ %59, %61 ], [ %75, %132 ]
  %74 = add i64 %72, 1
  %75 = add nsw i64 %73, -1
  %76 = shl i64 %74, 3
  %77 = load i64, ptr %54, align 8
  %78 = add i64 %77, %76
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = ashr i64 %80, 32
  %82 = and i64 %80, 2147483647
  %83 = add i64 %77, %63
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add nsw i64 %85, %62
  %87 = icmp sgt i64 %85, 0
  br i1 %87, label %97, label %112
88:
  %89 = shl i64 %113, 3
  %90 = add i64 %89, %77
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = ashr i64 %92, 32
  %94 = icmp eq i64 %93, %81
  %95 = and i64 %92, 2147483647
  %96 = select i1 %94, i64 %95, i64 0
  br label %115
97:
  %98 = phi i64 [ %109, %97 ], [ %62, %71 ]
  %99 = phi i64 [ %110, %97 ], [ %86, %71 ]
  %100 = add nsw i64 %98, %99
  %101 = ashr i64 %100, 1
  %102 = shl i64 %101, 3
  %103 = add i64 %102, %77
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = ashr i64 %105, 32
  %107 = icmp slt i64 %106, %81
  %108 = add nsw i64 %101, 1
  %109 = select i1 %107, i64 %108, i64 %98
  %110 = select i1 %107, i64 %99, i64 %101
  %111 = icmp slt i64 %109, %110
  br i1 %111, label %97, label %112
112:
  %113 = phi i64 [ %62, %71 ], [ %109, %97 ]
  %114 = icmp slt i64 %113, %86
  br i1 %114, label %88, label %115
115:
  %116 = phi i64 [ %96, %88 ], [ 0, %112 ]
  store i64 0, ptr %5, align 8
  call fastcc void @_subtract_8(ptr %5, i64 %1, i64 %82, i64 %116)
  %117 = load i64, ptr %5, align 8
  %118 = load i64, ptr %52, align 8
  %119 = load i64, ptr %65, align 8
  %120 = icmp eq i64 %118, %119
  br i1 %120, label %121, label %122
121:
  store i64 2, ptr %36, align 8
  br label %132
122:
  %123 = icmp eq i64 %117, 0
  br i1 %123, label %132, label %124
124:
  %125 = load i64, ptr %67, align 8
  %126 = and i64 %80, -4294967296
  %127 = or i64 %117, %126
  %128 = shl i64 %118, 3
  %129 = add i64 %125, %128
  %130 = inttoptr i64 %129 to ptr
  store i64 %127, ptr %130, align 8
  %131 = add nsw i64 %118, 1
  store i64 %131, ptr %52, align 8
  br label %132
132:
  %133 = icmp samesign ugt i64 %73, 1
  br i1 %133, label %71, label %68
}
define i64 @image(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca ptr, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = icmp eq i64 %1, 0
  %11 = select i1 %10, i64 6, i64 7
  %12 = shl i64 %2, 32
  %13 = or i64 %12, %3
  %14 = zext i64 %13 to i128
  %15 = mul nuw i128 %14, 11400714819323198485
  %16 = lshr i128 %15, 64
  %17 = xor i128 %16, %15
  %18 = trunc i128 %17 to i64
  %19 = lshr i64 %18, 1
  %20 = add nuw nsw i64 %19, %11
  %21 = add i64 %0, 56
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add i64 %23, 9223372036854775807
  %25 = and i64 %24, %20
  %26 = add i64 %0, 48
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = shl nsw i64 %25, 4
  %30 = add nsw i64 %29, %28
  %31 = add i64 %0, 168
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = icmp eq i64 %33, 0
  br i1 %34, label %35, label %91
35:
  %36 = inttoptr i64 %30 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp eq i64 %37, %13
  br i1 %38, label %39, label %46
39:
  %40 = add i64 %30, 8
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = ashr i64 %42, 32
  %44 = icmp eq i64 %43, %11
  %45 = and i64 %42, 2147483647
  br i1 %44, label %91, label %46
46:
  %47 = add i64 %0, 88
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = inttoptr i64 %0 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = shl i64 %2, 3
  %53 = add i64 %51, %52
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = icmp slt i64 %55, 1
  br i1 %56, label %60, label %57
57:
  %58 = add nsw i64 %1, 1
  %59 = select i1 %10, i64 0, i64 %58
  br label %80
60:
  store i64 0, ptr %6, align 8
  call fastcc void @_make_0(ptr %6, i64 %0, i64 %49)
  %61 = load i64, ptr %6, align 8
  br i1 %10, label %64, label %62
62:
  store i64 0, ptr %7, align 8
  call fastcc void @_saturate_1(ptr %7, i64 %0, i64 %1, i64 %61)
  %63 = load i64, ptr %7, align 8
  br label %64
64:
  %65 = phi i64 [ %63, %62 ], [ %61, %60 ]
  %66 = icmp eq i64 %3, 0
  br i1 %66, label %77, label %67
67:
  %68 = load i64, ptr %50, align 8
  %69 = shl i64 %3, 3
  %70 = add i64 %69, 8
  %71 = add i64 %70, %68
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = icmp ult i64 %73, 4294967296
  br i1 %74, label %75, label %77
75:
  store i64 0, ptr %8, align 8
  call fastcc void @_unite_2(ptr %8, i64 %0, i64 %65, i64 %2)
  %76 = load i64, ptr %8, align 8
  br label %77
77:
  %78 = phi i64 [ %76, %75 ], [ %65, %67 ], [ %65, %64 ]
  store i64 0, ptr %9, align 8
  call fastcc void @_remember_3(ptr %9, i64 %0, i64 %11, i64 %2, i64 %3, i64 %78)
  %79 = load i64, ptr %9, align 8
  br label %91
80:
  %81 = phi i64 [ %55, %57 ], [ %84, %80 ]
  %82 = phi i64 [ %2, %57 ], [ %83, %80 ]
  %83 = add i64 %82, 1
  %84 = add nsw i64 %81, -1
  %85 = shl i64 %83, 3
  %86 = load i64, ptr %50, align 8
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  call fastcc void @_fire_4(ptr %5, i64 %0, i64 %49, i64 %59, i64 %89, i64 %3, i64 0)
  %90 = icmp samesign ugt i64 %81, 1
  br i1 %90, label %80, label %60
91:
  %92 = phi i64 [ %79, %77 ], [ 0, %4 ], [ %45, %39 ]
  ret i64 %92
}
define i64 @saturate(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @_saturate_1(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @find_answers(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @_find_answers_7(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @unite(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @_unite_2(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @subtract(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @_subtract_8(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @_reject_9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = icmp eq i64 %2, 0
  %12 = icmp eq i64 %3, 0
  %13 = select i1 %11, i1 true, i1 %12
  br i1 %13, label %14, label %16
14:
  %15 = phi i64 [ %93, %91 ], [ 0, %16 ], [ %2, %4 ], [ 0, %25 ], [ %59, %53 ]
  store i64 %15, ptr %0, align 8
  ret void
16:
  %17 = add nsw i64 %3, 1
  %18 = inttoptr i64 %1 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = shl i64 %17, 3
  %21 = add i64 %19, %20
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = icmp ult i64 %23, 4294967296
  br i1 %24, label %14, label %25
25:
  %26 = shl i64 %2, 32
  %27 = or i64 %26, %3
  %28 = zext i64 %27 to i128
  %29 = mul nuw i128 %28, 11400714819323198485
  %30 = lshr i128 %29, 64
  %31 = xor i128 %30, %29
  %32 = trunc i128 %31 to i64
  %33 = lshr i64 %32, 1
  %34 = add nuw nsw i64 %33, 3
  %35 = add i64 %1, 56
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = add i64 %37, 9223372036854775807
  %39 = and i64 %38, %34
  %40 = add i64 %1, 48
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = shl nsw i64 %39, 4
  %44 = add nsw i64 %43, %42
  %45 = add i64 %1, 168
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = icmp eq i64 %47, 0
  br i1 %48, label %49, label %14
49:
  %50 = inttoptr i64 %44 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = icmp eq i64 %51, %27
  br i1 %52, label %53, label %60
53:
  %54 = add i64 %44, 8
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = and i64 %56, -4294967296
  %58 = icmp eq i64 %57, 12884901888
  %59 = and i64 %56, 2147483647
  br i1 %58, label %14, label %60
60:
  %61 = add i64 %1, 88
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = shl i64 %2, 3
  %65 = add i64 %19, %64
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = icmp slt i64 %67, 1
  br i1 %68, label %91, label %69
69:
  %70 = shl i64 %3, 3
  %71 = add i64 %1, 96
  %72 = inttoptr i64 %71 to ptr
  %73 = add i64 %1, 80
  %74 = inttoptr i64 %73 to ptr
  br label %97
75:
  %76 = phi i64 [ %178, %199 ], [ %95, %94 ]
  %77 = load i64, ptr %62, align 8
  %78 = load i64, ptr %72, align 8
  %79 = icmp eq i64 %77, %78
  br i1 %79, label %80, label %81
80:
  store i64 2, ptr %46, align 8
  br label %225
81:
  %82 = icmp eq i64 %76, 0
  br i1 %82, label %225, label %83
83:
  %84 = load i64, ptr %74, align 8
  %85 = and i64 %106, -4294967296
  %86 = or i64 %76, %85
  %87 = shl i64 %77, 3
  %88 = add i64 %84, %87
  %89 = inttoptr i64 %88 to ptr
  store i64 %86, ptr %89, align 8
  %90 = add nsw i64 %77, 1
  store i64 %90, ptr %62, align 8
  br label %225
91:
  store i64 0, ptr %9, align 8
  call fastcc void @_make_0(ptr %9, i64 %1, i64 %63)
  %92 = load i64, ptr %9, align 8
  store i64 0, ptr %10, align 8
  call fastcc void @_remember_3(ptr %10, i64 %1, i64 3, i64 %2, i64 %3, i64 %92)
  %93 = load i64, ptr %10, align 8
  br label %14
94:
  %95 = phi i64 [ %224, %218 ], [ 0, %203 ], [ %204, %211 ]
  %96 = icmp samesign ugt i64 %205, 1
  br i1 %96, label %203, label %75
97:
  %98 = phi i64 [ %2, %69 ], [ %100, %225 ]
  %99 = phi i64 [ %67, %69 ], [ %101, %225 ]
  %100 = add i64 %98, 1
  %101 = add nsw i64 %99, -1
  %102 = shl i64 %100, 3
  %103 = load i64, ptr %18, align 8
  %104 = add i64 %103, %102
  %105 = inttoptr i64 %104 to ptr
  %106 = load i64, ptr %105, align 8
  %107 = ashr i64 %106, 32
  %108 = and i64 %106, 2147483647
  %109 = add i64 %103, %70
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = add nsw i64 %111, %17
  %113 = icmp sgt i64 %111, 0
  br i1 %113, label %123, label %137
114:
  %115 = shl i64 %138, 3
  %116 = add i64 %115, %103
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = and i64 %118, -4294967296
  %120 = icmp eq i64 %119, 4294967296
  %121 = and i64 %118, 2147483647
  %122 = select i1 %120, i64 %121, i64 0
  br label %140
123:
  %124 = phi i64 [ %134, %123 ], [ %17, %97 ]
  %125 = phi i64 [ %135, %123 ], [ %112, %97 ]
  %126 = add nsw i64 %124, %125
  %127 = ashr i64 %126, 1
  %128 = shl i64 %127, 3
  %129 = add i64 %128, %103
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = icmp slt i64 %131, 4294967296
  %133 = add nsw i64 %127, 1
  %134 = select i1 %132, i64 %133, i64 %124
  %135 = select i1 %132, i64 %125, i64 %127
  %136 = icmp slt i64 %134, %135
  br i1 %136, label %123, label %137
137:
  %138 = phi i64 [ %17, %97 ], [ %134, %123 ]
  %139 = icmp slt i64 %138, %112
  br i1 %139, label %114, label %140
140:
  %141 = phi i64 [ %122, %114 ], [ 0, %137 ]
  store i64 0, ptr %5, align 8
  call fastcc void @_reject_9(ptr %5, i64 %1, i64 %108, i64 %141)
  %142 = load i64, ptr %5, align 8
  %143 = load i64, ptr %18, align 8
  %144 = add i64 %143, %70
  %145 = inttoptr i64 %144 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = add nsw i64 %146, %17
  %148 = icmp sgt i64 %146, 0
  br i1 %148, label %158, label %173
149:
  %150 = shl i64 %174, 3
  %151 = add i64 %150, %143
  %152 = inttoptr i64 %151 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = ashr i64 %153, 32
  %155 = icmp eq i64 %154, %107
  %156 = and i64 %153, 2147483647
  %157 = select i1 %155, i64 %156, i64 0
  br label %176
158:
  %159 = phi i64 [ %170, %158 ], [ %17, %140 ]
  %160 = phi i64 [ %171, %158 ], [ %147, %140 ]
  %161 = add nsw i64 %159, %160
  %162 = ashr i64 %161, 1
  %163 = shl i64 %162, 3
  %164 = add i64 %163, %143
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = ashr i64 %166, 32
  %168 = icmp slt i64 %167, %107
  %169 = add nsw i64 %162, 1
  %170 = select i1 %168, i64 %169, i64 %159
  %171 = select i1 %168, i64 %160, i64 %162
  %172 = icmp slt i64 %170, %171
  br i1 %172, label %158, label %173
173:
  %174 = phi i64 [ %17, %140 ], [ %170, %158 ]
  %175 = icmp slt i64 %174, %147
  br i1 %175, label %149, label %176
176:
  %177 = phi i64 [ %157, %149 ], [ 0, %173 ]
  store i64 0, ptr %6, align 8
  call fastcc void @_reject_9(ptr %6, i64 %1, i64 %142, i64 %177)
  %178 = load i64, ptr %6, align 8
  %179 = load i64, ptr %18, align 8
  %180 = add i64 %179, %70
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = add nsw i64 %182, %17
  %184 = icmp sgt i64 %182, 0
  br i1 %184, label %185, label %199
185:
  %186 = phi i64 [ %196, %185 ], [ %17, %176 ]
  %187 = phi i64 [ %197, %185 ], [ %183, %176 ]
  %188 = add nsw i64 %186, %187
  %189 = ashr i64 %188, 1
  %190 = shl i64 %189, 3
  %191 = add i64 %190, %179
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp slt i64 %193, 4611686018427387904
  %195 = add nsw i64 %189, 1
  %196 = select i1 %194, i64 %195, i64 %186
  %197 = select i1 %194, i64 %187, i64 %189
  %198 = icmp slt i64 %196, %197
  br i1 %198, label %185, label %199
199:
  %200 = phi i64 [ %17, %176 ], [ %196, %185 ]
  %201 = sub i64 %183, %200
  %202 = icmp slt i64 %201, 1
  br i1 %202, label %75, label %203
203:
  %204 = phi i64 [ %95, %94 ], [ %178, %199 ]
  %205 = phi i64 [ %207, %94 ], [ %201, %199 ]
  %206 = phi i64 [ %208, %94 ], [ %200, %199 ]
  %207 = add nsw i64 %205, -1
  %208 = add i64 %206, 1
  %209 = shl i64 %206, 3
  %210 = icmp eq i64 %204, 0
  br i1 %210, label %94, label %211
211:
  %212 = load i64, ptr %18, align 8
  %213 = add i64 %212, %209
  %214 = inttoptr i64 %213 to ptr
  %215 = load i64, ptr %214, align 8
  call fastcc void @_apply_6(ptr %7, i64 %1, i64 %215, i64 %107)
  %216 = load i64, ptr %7, align 8
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %94, label %218
218:
  %219 = load i64, ptr %18, align 8
  %220 = add i64 %219, %209
  %221 = inttoptr i64 %220 to ptr
  %222 = load i64, ptr %221, align 8
  %223 = and i64 %222, 2147483647
  store i64 0, ptr %8, align 8
  call fastcc void @_reject_9(ptr %8, i64 %1, i64 %204, i64 %223)
  %224 = load i64, ptr %8, align 8
  br label %94
225:
  %226 = icmp sgt i64 %99, 1
  br i1 %226, label %97, label %91
}
define i64 @reject(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @_reject_9(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @_project_10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca ptr, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = icmp eq i64 %3, 1
  br i1 %9, label %10, label %12
10:
  %11 = phi i64 [ %69, %67 ], [ 1, %4 ], [ 0, %12 ], [ %46, %40 ]
  store i64 %11, ptr %0, align 8
  ret void
12:
  %13 = shl i64 %2, 32
  %14 = or i64 %13, %3
  %15 = zext i64 %14 to i128
  %16 = mul nuw i128 %15, 11400714819323198485
  %17 = lshr i128 %16, 64
  %18 = xor i128 %17, %16
  %19 = trunc i128 %18 to i64
  %20 = lshr i64 %19, 1
  %21 = add nuw nsw i64 %20, 4
  %22 = add i64 %1, 56
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %24, 9223372036854775807
  %26 = and i64 %25, %21
  %27 = add i64 %1, 48
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = shl nsw i64 %26, 4
  %31 = add nsw i64 %30, %29
  %32 = add i64 %1, 168
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %36, label %10
36:
  %37 = inttoptr i64 %31 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = icmp eq i64 %38, %14
  br i1 %39, label %40, label %47
40:
  %41 = add i64 %31, 8
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = and i64 %43, -4294967296
  %45 = icmp eq i64 %44, 17179869184
  %46 = and i64 %43, 2147483647
  br i1 %45, label %10, label %47
47:
  %48 = add i64 %1, 88
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = inttoptr i64 %1 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = shl i64 %2, 3
  %54 = add i64 %52, %53
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = icmp slt i64 %56, 1
  br i1 %57, label %67, label %58
58:
  %59 = shl i64 %3, 3
  %60 = add i64 %59, 8
  %61 = add i64 %60, %52
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = and i64 %63, -4294967296
  %65 = icmp eq i64 %64, 8589934592
  %66 = and i64 %63, 2147483647
  br label %70
67:
  store i64 0, ptr %7, align 8
  call fastcc void @_make_0(ptr %7, i64 %1, i64 %50)
  %68 = load i64, ptr %7, align 8
  store i64 0, ptr %8, align 8
  call fastcc void @_remember_3(ptr %8, i64 %1, i64 4, i64 %2, i64 %3, i64 %68)
  %69 = load i64, ptr %8, align 8
  br label %10
70:
  %71 = phi i64 [ %2, %58 ], [ %73, %82 ]
  %72 = phi i64 [ %56, %58 ], [ %74, %82 ]
  %73 = add i64 %71, 1
  %74 = add nsw i64 %72, -1
  %75 = shl i64 %73, 3
  %76 = load i64, ptr %51, align 8
  %77 = add i64 %76, %75
  %78 = inttoptr i64 %77 to ptr
  br i1 %65, label %79, label %82
79:
  %80 = load i64, ptr %78, align 8
  %81 = ashr i64 %80, 32
  br label %82
82:
  %83 = phi i64 [ %81, %79 ], [ 1, %70 ]
  %84 = load i64, ptr %78, align 8
  %85 = and i64 %84, 2147483647
  store i64 0, ptr %5, align 8
  call fastcc void @_project_10(ptr %5, i64 %1, i64 %85, i64 %66)
  %86 = load i64, ptr %5, align 8
  call fastcc void @_merge_5(ptr %6, i64 %1, i64 %50, i64 %83, i64 %86, i64 0)
  %87 = icmp samesign ugt i64 %72, 1
  br i1 %87, label %70, label %67
}
define i64 @project(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @_project_10(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @prefix(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = icmp slt i64 %2, 1
  br i1 %6, label %42, label %7
7:
  %8 = add i64 %0, 88
  %9 = inttoptr i64 %8 to ptr
  %10 = add i64 %0, 96
  %11 = inttoptr i64 %10 to ptr
  %12 = add i64 %0, 80
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %0, 168
  %15 = inttoptr i64 %14 to ptr
  br label %16
16:
  %17 = phi i64 [ %2, %7 ], [ %19, %39 ]
  %18 = phi i64 [ %3, %7 ], [ %40, %39 ]
  %19 = add nsw i64 %17, -1
  %20 = shl i64 %19, 2
  %21 = add i64 %20, %1
  %22 = inttoptr i64 %21 to ptr
  %23 = load i32, ptr %22, align 4
  %24 = zext i32 %23 to i64
  %25 = load i64, ptr %9, align 8
  %26 = load i64, ptr %11, align 8
  %27 = icmp eq i64 %25, %26
  br i1 %27, label %28, label %29
28:
  store i64 2, ptr %15, align 8
  br label %39
29:
  %30 = icmp eq i64 %18, 0
  br i1 %30, label %39, label %31
31:
  %32 = load i64, ptr %13, align 8
  %33 = shl nuw i64 %24, 32
  %34 = or i64 %33, %18
  %35 = shl i64 %25, 3
  %36 = add i64 %32, %35
  %37 = inttoptr i64 %36 to ptr
  store i64 %34, ptr %37, align 8
  %38 = add nsw i64 %25, 1
  store i64 %38, ptr %9, align 8
  br label %39
39:
  store i64 0, ptr %5, align 8
  call fastcc void @_make_0(ptr %5, i64 %0, i64 %25)
  %40 = load i64, ptr %5, align 8
  %41 = icmp samesign ugt i64 %17, 1
  br i1 %41, label %16, label %42
42:
  %43 = phi i64 [ %3, %4 ], [ %40, %39 ]
  ret i64 %43
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
